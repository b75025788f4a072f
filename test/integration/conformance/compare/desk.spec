/// A desk that one of two people can claim.
model Desk

type Person = symmetric p[1..2]

process Server as server {
  volatile holder: Option<Person> = None
  volatile isOpen: Bool = False
  action unlock when ¬isOpen { isOpen := True }
  action claim(person in Person) when holder = None { holder := Some(person) }
}

terminal when True
