//! A sentence with slots, whose options together name a cure.

/// How many cures the slots may give.
const MAX_CHOICES: usize = 12;

/// Such a sentence, as plain text. By default it has no slot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slots {
    /// The words before each slot, and its options.
    pub slots: Vec<(String, Vec<String>)>,
    /// The words behind the last.
    pub end: String,
}

impl Slots {
    /// Reads `[Ann / The bank] numbers each [attempt / bill].`
    pub(super) fn read(mut text: &str) -> Result<Self, String> {
        let (mut slots, mut count) = (Vec::new(), 1);
        while let Some((before, rest)) = text.split_once('[') {
            let closed = rest.split_once(']').filter(|(slot, _)| !slot.contains('['));
            let (slot, rest) = closed.ok_or("a slot is not closed; add `]`")?;
            let options = Vec::from_iter(slot.split('/').map(|option| option.trim().to_owned()));
            let is_bad =
                |(nth, option): (usize, &String)| option.is_empty() || options[..nth].contains(option);
            if options.len() < 2 || options.iter().enumerate().any(is_bad) {
                return Err(format!("[{slot}] needs different options, as in `[attempt / bill]`"));
            }
            count *= options.len();
            if count > MAX_CHOICES {
                return Err(format!("the slots give more than {MAX_CHOICES} fixes; offer fewer options"));
            }
            slots.push((before.to_owned(), options));
            text = rest;
        }
        match slots.is_empty() {
            true => Err("the sentence has no slot; write one as `[attempt / bill]`".to_owned()),
            false => Ok(Self { slots, end: text.to_owned() }),
        }
    }

    /// Reads `Ann / bill` as the index of an option in each slot.
    pub(super) fn choice(&self, text: &str) -> Result<Vec<usize>, String> {
        let (names, count) = (Vec::from_iter(text.split('/').map(str::trim)), self.slots.len());
        if names.len() != count {
            return Err(format!(
                "the puzzle's `slots:` has {count} slots; name an option of each, with `/` between"
            ));
        }
        let index = |(name, (_, options)): (&&str, &(String, Vec<String>))| {
            let found = options.iter().position(|option| option.eq_ignore_ascii_case(name));
            found.ok_or_else(|| format!("{name:?} is not an option; choose one of {}", options.join(" / ")))
        };
        names.iter().zip(&self.slots).map(index).collect()
    }

    /// The sentence with a choice filled in.
    pub fn sentence(&self, choice: &[usize]) -> String {
        let parts =
            self.slots.iter().zip(choice).flat_map(|((before, options), nth)| [before, &options[*nth]]);
        parts.chain([&self.end]).map(String::as_str).collect()
    }

    /// Every choice.
    pub(super) fn choices(&self) -> Vec<Vec<usize>> {
        self.slots.iter().fold(vec![Vec::new()], |all, (_, options)| {
            all.iter()
                .flat_map(|begun| (0..options.len()).map(move |nth| [&begun[..], &[nth]].concat()))
                .collect()
        })
    }
}
