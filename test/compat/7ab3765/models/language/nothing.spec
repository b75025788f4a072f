model Nothing
state place: Option<0..1> = None
action read { place := Some(place.value) }
