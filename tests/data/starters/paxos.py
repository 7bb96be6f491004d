# Wrong on purpose: all proposers count alike, and propose can report success for a value that has lost.

from dataclasses import dataclass


@dataclass
class Proposal:
    number: object
    value: object


class PaxosNode:
    def __init__(self, node_id, all_nodes):
        self.node_id, self.all_nodes = node_id, all_nodes
        self.promised_proposal = self.accepted_proposal = None
        self.proposal_number = 0

    def handle_prepare(self, proposal_number):
        """Answers with the keys "promised" and "accepted"."""
        pass

    def handle_accept(self, proposal):
        pass

    def _send_accept(self, proposal):
        pass

    def _send_prepare(self, proposal_number):
        answers = [self._simulate_prepare_response(peer, proposal_number) for peer in self.all_nodes]
        return [it for it in answers if it["promised"]]

    def _is_quorum(self, answers):
        return 2 * len(answers) > len(self.all_nodes)

    def propose(self, value):
        self.proposal_number += 1
        ballot = self.proposal_number
        if not self._is_quorum(answers := self._send_prepare(ballot)):
            return False
        votes = sorted((it["accepted"] for it in answers if it["accepted"]), key=lambda it: it.number)
        proposal = Proposal(ballot, votes[-1].value if votes else value)
        return self._is_quorum(self._send_accept(proposal))
