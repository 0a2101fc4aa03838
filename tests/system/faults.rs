//! Checks each fault against its specification and known results, by running small programs and inspecting
//! the trace.

mod administrator;
mod bandwidth;
mod defences;
mod hazards;
mod homogeneous;
mod independence;
mod latency;
mod liars;
mod only;
mod reliable;
mod seam;
mod secure;
mod talker;
mod topology;
mod transport_cost;
mod transport_defences;
