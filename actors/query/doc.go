// Package query implements [domain.QueryService] as a read model. Each node keeps its own projection of the event logs
// of the users, posts, comments and tickets services. The projection is not replicated and is never the source of
// truth. It can be discarded and rebuilt from the producers' state ([Projection.Load]) and subsequent events
// ([Projection.Apply]), or seeded from another node's database ([Projection.View], [Contents]).
//
// # Consistency
//
// The database has no write-ahead log. A batch of events, its effects and the cursor update are one Pebble batch, so a
// crash leaves a prefix of the batches, and the log is read again from the stored cursor. Posts and comments are merged
// by [domain.Content].Moved, and tickets by their own Moved field. The later version wins, so loading known data or
// applying events that the loaded state already includes has no effect. Deleted items remain as tombstones without
// text.
//
// A snapshot lacks the bookmarks, likes and other rows that were deleted without a tombstone. A projection that has
// missed events, or whose load was interrupted, is therefore replaced as a whole ([Relay.Replace], [Resumable]).
//
// # Format changes
//
// A database in another format is rebuilt before the node serves.
//
// # Keys
//
// The first byte of a key is its kind. Numbers are big endian, and sizes in parentheses are in bytes. A place is the
// sort key time(8) id(16), where time is in Unix milliseconds with the sign bit flipped. Every list is therefore
// ordered by time and then by ID.
//
//	! 0 sanction(16)           sanction (CBOR), which the tickets service relays from moderation
//	! 1 user(16) place         an author's sanctions that were not lifted, by end time
//	! 2 slug 0 place           the same for a space
//	! 3 place                  the same for the whole server
//	! 4 place                  server-wide ban that the account's suspension does not reflect yet
//	! 5 user(16)               end time(8) of the account's suspension
//	% 0 post(16)               a post's like count, pin and lock (CBOR)
//	% 1 post item user         like, with 16 bytes for each ID: time(8), and 1 if it notifies
//	% 2 user post item         like, by user: the same value
//	% 3 post item user         like whose user, comment or post was deleted (see likes_orphaned.go): time(8)
//	% 4 post item              the latest like that is not by the item's author (CBOR)
//	& 0 author(16)             the author's links (CBOR)
//	& 1 hash(16) author(16) slug  use of a link: its time(8), and since when the author is known (8). The value is
//	                           empty for an account's current mailbox, and has one more byte for a deleted account
//	* user(16)                 the user's bookmarks (CBOR)
//	+ p post(16) user(16)      follower of a thread: time(8) of the follow
//	+ s id(16)                 the slug of a followed space, whose follows have this ID in place of a post
//	+ u user(16)               the threads that a user follows: time(8) post(16)…
//	# thread(16) page(16)      a page that is linked to the thread
//	= thread(16)               the thread that it was merged into (16), and the time(8) of its author's notification
//	@ page(16)                 page link (CBOR)
//	a post(16)                 comment summary: visible count, latest place, when the latest visible comment appeared
//	                           (uvarint, place, time)
//	b post(16) place           publicly visible comment, by publication time: author(16)
//	c post(16) place           comment (see codec.go)
//	d day(8)                   statistics for a day, counted from 1970 (see statistics.go)
//	d day(8) user(16)          a moderator's decisions on that day
//	e word 0 user(16)          user whose name contains the word, or whose lowercase handle it is after an @
//	f place                    post in the feed: visible(1) author(16)
//	g segment(4)               search segment: documents, newest and oldest place, Bloom filter of its terms
//	h place                    post by latest activity: visible(1) author(16)
//	i 0 place                  tickets: state(1)
//	i 1 state(1) place         tickets by state: state(1)
//	i 2 user(16) place         tickets that the user opened or joined, or about their held items: state(1)
//	i 3 user(16) place         open tickets that the user has claimed: state(1)
//	i 4 user(16) place         tickets about the user's items: state(1)
//	i 5 state(1) kind(1) place tickets by state and kind: state(1)
//	i 6 place                  open, escalated tickets: state(1)
//	i 7 scope 0 lane(1) kind(1) place  open tickets, by the start of their due time (see queue.go): state(1)
//	i 8 user(16)               deleted account whose tickets are still to be erased
//	i 10 item(16) place        report tickets about a post or comment: state(1)
//	i 11 id(16)                item or account that spam retention has yet to schedule: Arrival (CBOR)
//	i 12 user(16)              deleted account whose content is being erased
//	i 14 place                 expired tickets: state(1)
//	j post(16)                 pinned post
//	k user(16)                 the accounts that the user has muted (CBOR)
//	l number(8)                documents of one batch that are not yet in a search segment: document…
//	m name                     "format": version; "totals": counters; "arrivals": i 11 was backfilled
//	n user(16) place           notification, by time and subject: class(1) post(16)
//	o comment(16)              time(8) of a comment whose CreatedAt differs from the time in its ID
//	p post(16)                 post (CBOR)
//	q service / shard(2)       cursor up to which daily statistics are counted, encoded like s
//	r user(16)                 time(8) up to which the user has read their notifications
//	s service / shard(2)       cursor: epoch(8) seq(8)
//	t ticket(16)               ticket (CBOR)
//	u user(16)                 user (CBOR)
//	v user(16) post(16)        read marker: time(8), then the places of later comments that were read.
//	                           The zero post stands for all threads
//	w segment(4) last word     a block of a segment's posting lists: (word, document numbers)…
//	x segment(4) chunk(2)      a segment's documents, newest first: document…
//	y author(16) kind(1) place an author's post or comment: post(16) for a comment
//	z author(16) kind(1) status(1) place  an author's rejected and held items: same value as y
//	~ tag 0 slug 0 place       a space's published posts with a tag, by its key: same value as f
//
// # Spaces
//
// Every space except the default space has its own keys of the kinds d, f, h, i (0, 1, 5, 6 and 14) and m (totals).
// Such a key has the kind in upper case, the slug, a zero byte and the rest of the key. A space's posts appear in no
// other feed. Its tickets and statistics are also included in the server-wide ones, and the values in all ticket lists
// end with the slug. Its search terms are prefixed with the slug. The cost of reading a space therefore depends only on
// that space's size.
//
// A category has keys of the kinds f, h and m in the same form, with its [domain.CategoryKey] as the slug. Its posts are
// also in the lists of the default space, and its totals count only listed topics and their comments.
//
// # Notifications
//
// A notification is a function of the current state of an item or ticket. Its key is derived from that state, and its
// text is read when it is displayed. Notifications are therefore the same whether they were built from events or from
// the producers' state. A user sees the newest [domain.MaxNotices] notifications, and older ones are deleted
// periodically. Notifications about followed threads are not stored, but computed from the keys of kind b when read.
//
// # Change hints
//
// Watchers ([Projection.Watch]) receive hints about what changed after each commit. Hints are kept in an in-memory ring
// buffer, which is filled only while there is a watcher or was one recently. Clients see a position in the buffer as
// the positions of all producers, so it is valid on every node. A client whose position has left the buffer has to
// start over.
//
// # Search
//
// The newest documents are indexed in memory. When there are enough of them, they are written as a segment: the
// documents, newest first, and a posting list for each term. The terms are the words, as tokenized by
// internal/text/words, and the author. Held and rejected content is indexed too, with a distinct term prefix (term.go).
// An in-memory Bloom filter for each segment tells whether the segment may contain a term or a prefix. Keys of kind l
// list the documents that are indexed only in memory, so that Open can index them again. Edits and deletions do not
// change a segment, so every hit is checked against the current item. [Projection.PurgeSearch] later removes the terms
// of deleted items.
//
// The words of a published title are also indexed under their own prefix, so that ranked search finds old titles without
// reading newer comments. Word forms are not indexed: a query scans the terms that begin like a word's stem. One more
// term has the title's length, so that the shortest of many matching titles are found without reading the others.
//
// The index has no positions, so a phrase is checked against every item that has its words. A page reads on until it
// is full, has checked about 50,000 candidates, or has used half of its request's time.
//
// # Activity
//
// A post's activity time is the publication time of its latest visible comment, or its own. That is the creation time
// unless the content was held for review. Invisible comments do not bump a post, and removing a comment undoes its
// bump. A batch of comments moves the post only once, and the top of the list is cached in memory, because every move
// leaves a tombstone in the database.
//
// # Comment trees
//
// The database has no index of replies or likes, because maintaining one would cost a write for every comment and a
// read for every ancestor. The first reader of a thread scans its comments and builds an outline in memory instead:
// the reply tree with descendant counts, without texts (outline.go). The writer updates the cached outlines, so later
// pages cost the same in a thread of any size. tree_layout.go chooses the rows of a page.
//
// # Merged threads
//
// A merge moves no keys. All merges are kept in memory, and thread_resolver.go decides which are in effect whenever a
// merge or one of its posts changes. Readers combine the lists of a thread's posts (thread_posts.go). Only the order of
// activity stores a result: a root's position includes the comments of the merged posts.
//
// # Moved threads
//
// A post's event moves the post and all its stored comments to the keys of the new space, and indexes them for search
// again. The search entries of the old space remain, and fail the check against the current item.
//
// # Topic lists
//
// A topic list merges the feeds of the reader's spaces. An upper bound of each feed's newest time is kept in memory, so
// the merge reads only the spaces that can reach the page (topics.go). Participants and unread comments come from the
// keys of kind b, which are ordered by publication time: a held comment becomes unread when it is approved.
//
// # Memory
//
// All in-memory structures are bounded, at 25 to 66 MB in total, unless threads with over 15,000 comments are read:
//
//	two feed windows                 1,024 posts of 48 bytes each
//	posts                            8 MB
//	comments awaiting a decision     4 MB
//	comment counts                   4 MB
//	thread outlines                  12 MB; each of up to four larger threads adds 200 bytes per comment
//	start of each space's lists      3 kB per space
//	participants                     1 MB
//	quotes                           6 MB
//	names and handles                2 MB
//	uses of links between authors    2 MB
//	open search segment              16,384 documents, 400,000 postings: about 6 MB, up to 3 times that during a write
//	ring buffer of hints             8,192 hints of 80 bytes, once there is a watcher
//	filters of finished segments     about 75 kB per 16,384 documents, or 5 MB per million
//
// [WithCacheMemory] shrinks the caches among them.
package query
