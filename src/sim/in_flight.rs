//! Messages in flight, in a slab whose places are reused.

use super::network::Loss;
use crate::base::Micros;

/// A delay of this length holds a message: the longest time that a scenario can name.
pub(super) const HOLD: Micros = Micros::from_ms(1_000_000_000);

/// A message in flight. The trace has its content, sender and receiver.
#[derive(Clone, Copy, Debug)]
pub(super) struct InFlight {
    /// Its number in the trace.
    pub flight: u32,
    /// When it arrives or is lost; `NEVER` while it waits for manual delivery or for a paused node.
    pub due: Micros,
    /// Why it will be lost, if it will be.
    pub lost: Option<Loss>,
    /// It has reached its receiver, which was paused at that time.
    pub arrived: bool,
    /// An action holds it, so the end of manual delivery does not release it.
    pub is_held: bool,
}

impl InFlight {
    /// Adds a message that is sent.
    pub(super) fn new(flight: u32, due: Micros, lost: Option<Loss>) -> InFlight {
        InFlight { flight, due, lost, arrived: false, is_held: false }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Slab {
    places: Vec<Option<InFlight>>,
    free: Vec<u32>,
}

impl Slab {
    #[inline]
    pub(super) fn put(&mut self, flying: InFlight) -> u32 {
        if let Some(place) = self.free.pop() {
            self.places[place as usize] = Some(flying);
            return place;
        }
        self.places.push(Some(flying));
        self.places.len() as u32 - 1
    }

    #[inline]
    pub(super) fn at(&self, place: u32) -> Option<&InFlight> {
        self.places.get(place as usize)?.as_ref()
    }

    #[inline]
    pub(super) fn at_mut(&mut self, place: u32) -> Option<&mut InFlight> {
        self.places.get_mut(place as usize)?.as_mut()
    }

    #[inline]
    pub(super) fn take(&mut self, place: u32) -> Option<InFlight> {
        let flying = self.places.get_mut(place as usize)?.take()?;
        self.free.push(place);
        Some(flying)
    }

    /// All messages in flight, each with its place.
    pub(super) fn iter(&self) -> impl Iterator<Item = (u32, &InFlight)> + '_ {
        let places = self.places.iter().enumerate();
        places.filter_map(|(place, flying)| Some((place as u32, flying.as_ref()?)))
    }

    pub(super) fn len(&self) -> usize {
        self.places.len() - self.free.len()
    }
}
