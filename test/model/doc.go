// Package model tests the product's features against each other.
//
// A sequence is a list of seeds. Each seed picks one action, such as a member's edit or a moderator's ban, and sends it
// through the HTTP API or a page's form. A small model predicts the result. Every free-text field contains a unique
// marker, and the model knows who may read it. After each step, the test checks:
//
//   - State: statuses, locks, open tickets, sanctions and author labels are as predicted. An undo restores the model's
//     earlier state.
//   - Restrictions: every write that the model forbids is refused.
//   - Privacy and erasure: no response, email or webhook event has a marker that its reader may not see, and readers
//     find the markers that they should.
//   - Other people's content: after a deletion or an erasure, readers find everyone else's published content on each
//     route that served it before. This compares responses, and does not use the model's prediction.
//   - Review: wherever a moderator can approve content, they see each of its declared public fields.
//   - Reviewers: somebody can read and decide each open ticket, also where the operator is the only staff account.
//   - Images: a file is served to exactly those who may see its item, and no email or webhook event refers to it.
//   - Removals: removed content is published again only by an undo, or by a decision in a ticket that is no report.
//   - Outcomes: what reporters, appellants and the senders of notices read agrees with the content's state.
//   - Counts: totals, unread markers and badges agree with their lists.
//
// A sequence ends with a crawl of every GET route as every person, which later sequences of a run only sample. The
// test then repeats the checks on new servers, after a backup and restore, and after an export and import. Instead of
// exporting, some sequences let a day pass and check that backups no longer have deleted content.
//
// The forum is private during each move. Before and after it, visitors, guests and banned users must find nothing that
// others have written.
//
// Separate tests fetch every GET route as a banned member, with a former operator's API key, as a stranger who signs up
// to a private forum, and as someone who knows none of a blog's pages.
//
// The server is eventually consistent, so a failed check is repeated until a timeout. A marker that its reader was
// never allowed to see fails at once.
//
// docs/internals/reliability.md has the commands.
package model
