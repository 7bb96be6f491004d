# Wrong on purpose: an operation that comes twice counts twice, a deletion that comes early is lost, two letters can
# have one position, and merge uses ids that have no hash. Synod supplies _get_position.

from dataclasses import dataclass


@dataclass(order=True)
class CharacterID:
    position: list
    site_id: str


@dataclass
class Character:
    id: CharacterID
    value: str
    visible: bool = True


class CRDTDocument:
    def __init__(self, site_id):
        self.site_id, self.characters, self.counter = site_id, [], 0

    def _generate_position_between(self, left, right):
        """An empty list stands for either end of the text."""
        pass

    def _insert_character(self, character):
        place = len([it for it in self.characters if it.id < character.id])
        self.characters.insert(place, character)

    def _delete_by_id(self, char_id):
        for one in self.characters:
            one.visible &= one.id != char_id

    def _readable(self):
        return [it for it in self.characters if it.visible]

    def text(self):
        return "".join([it.value for it in self._readable()])

    def insert(self, index, char):
        places = range(len(self._readable()))
        gap = [self._get_position(at) if at in places else [] for at in (index - 1, index)]
        position = self._generate_position_between(*gap)
        letter = Character(CharacterID(position, self.site_id), char)
        self._insert_character(letter)
        return dict(type="insert", character=letter)

    def delete(self, index):
        letter = self._readable()[index]
        letter.visible = False
        return dict(type="delete", char_id=letter.id)

    def apply_operation(self, operation):
        match operation:
            case {"type": "insert", "character": letter}:
                self._insert_character(letter)
            case {"type": "delete", "char_id": id}:
                self._delete_by_id(id)

    def merge(self, other):
        by_id = {}
        for one in self.characters + other.characters:
            by_id.setdefault(one.id, one).visible &= one.visible
        self.characters = [by_id[id] for id in sorted(by_id)]
