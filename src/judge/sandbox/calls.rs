//! Converts between a workload's packets and the learner's `Call`, `Request` and `Answer`.

use lightcone_exercises::sandbox::{Bytes, Effect, EffectKind, Label};
use lightcone_exercises::workload::{Api, Packet, Variant};
use lightcone_interpreter::{Diagnostic, Program, Shape, SourcePos, Value};
use lightcone_words::say;

use super::codec::MAX_BYTES;
use super::exceeded;

/// The request and response types of a program's client workload.
pub(super) struct Calls {
    api: &'static Api,
    request: Shape,
    answer: Shape,
}

impl Calls {
    pub(super) fn new(api: &'static Api, program: &Program) -> Result<Self, Diagnostic> {
        Ok(Self { api, request: program.shape("Request")?, answer: program.shape("Answer")? })
    }

    /// Decodes a payload as a client request or response, and returns it with its type.
    pub(super) fn decode(&self, bytes: &[u8]) -> Option<(Value, &Shape)> {
        let packet = Packet::read(bytes)?;
        let request = value(&packet, self.api.requests).map(|it| (it, &self.request));
        request.or_else(|| Some((value(&packet, self.api.answers)?, &self.answer)))
    }

    /// Builds the arguments of the learner's `request` handler from a payload sent by `client`.
    pub(super) fn arguments(&self, client: u16, bytes: &[u8]) -> Option<Vec<Value>> {
        let packet = Packet::read(bytes)?;
        let call = Value::List(vec![Value::Int(client.into()), Value::Int(packet.number.into())]);
        Some(vec![call, value(&packet, self.api.requests)?])
    }

    /// Converts a response into a message to its client. Clients are numbered after the `nodes` nodes.
    /// Returns `None` if the client does not exist.
    pub(super) fn send(
        &self,
        parts: &[Value],
        nodes: u16,
        at: SourcePos,
    ) -> Result<Option<Effect>, Diagnostic> {
        let [call, Value::Variant(tag, fields)] = parts else { return Ok(None) };
        let [Value::Int(client), Value::Int(number)] = call.parts() else { return Ok(None) };
        if *client >= self.api.clients as i128 {
            return Ok(None);
        }
        let variant = self.api.answers[usize::from(*tag)];
        let fields = if variant == Variant::Posts { fields[0].parts() } else { fields };
        let bits = |field: &Value| if let Value::Int(number) = field { *number as u64 } else { 0 };
        let bytes =
            Packet { number: *number as u64, variant, values: fields.iter().map(bits).collect() }.to_bytes();
        if bytes.len() > MAX_BYTES {
            return Err(exceeded(at, say!("sandbox.message", most = MAX_BYTES), ""));
        }
        let label = Label { word: variant.name().to_owned(), number: None };
        let kind = EffectKind::Send { to: nodes + *client as u16, label, message: Bytes::new(&bytes) };
        Ok(Some(Effect { line: at.line, kind }))
    }
}

/// Converts a packet to a value of the enum with the given `variants`, or returns `None` if its variant is
/// not among them.
fn value(packet: &Packet, variants: &[Variant]) -> Option<Value> {
    let tag = variants.iter().position(|it| *it == packet.variant)?;
    let values = (0..packet.values.len()).map(|place| Value::Int(packet.value(place))).collect();
    Some(Value::Variant(
        tag as u16,
        if packet.variant == Variant::Posts { vec![Value::List(values)] } else { values },
    ))
}
