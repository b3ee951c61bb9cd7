package shard

// Bounds of one page of a listing, so that it does not hold up the shard's commands.
const (
	listingKeys  = 2048 // looked at
	listingItems = 32   // returned
)

// A ListingQuery asks for the page of a [Listing] that starts at a key.
type ListingQuery struct {
	From Key `cbor:"1,keyasint,omitempty"`
}

// A ListingPage is a part of a table, in key order. It may be empty and still have a next page.
type ListingPage[T any] struct {
	Items []T `cbor:"1,keyasint,omitempty"`
	Next  Key `cbor:"2,keyasint,omitempty"` // empty: the shard has no more
}

// Listing makes a query that pages through a table in all slots of the shard, and returns the values that match.
func Listing[T any](code uint16, table byte, match func(*T) bool) Handler {
	return Query(code, func(v *View, q *ListingQuery) (page ListingPage[T], err error) {
		looked := 0
		v.ScanFrom(nil, q.From, func(k Key, decode func(any)) bool {
			if looked == listingKeys || len(page.Items) == listingItems {
				page.Next = k
				return false
			}
			if looked++; k.Table() == table {
				var value T
				if decode(&value); match(&value) {
					page.Items = append(page.Items, value)
				}
			}
			return true
		})
		return page, nil
	})
}
