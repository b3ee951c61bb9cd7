package shard

// Limits on one page of a listing, so that it does not delay the shard's commands.
const (
	listingKeys  = 2048 // keys scanned
	listingItems = 32   // items returned
)

// A ListingQuery asks for the page of a [Listing] that starts at a key.
type ListingQuery struct {
	From Key `cbor:"1,keyasint,omitempty"`
}

// A ListingPage is a part of a table, in key order. It may be empty and still have a next page.
type ListingPage[T any] struct {
	Items []T `cbor:"1,keyasint,omitempty"`
	Next  Key `cbor:"2,keyasint,omitempty"` // empty on the shard's last page
}

// Listing returns a query handler that pages through a table in all slots of the shard, and returns the matching
// values.
func Listing[T any](code uint16, table byte, match func(*T) bool) Handler {
	return Query(code, func(v *View, q *ListingQuery) (page ListingPage[T], err error) {
		looked := 0
		v.ScanFrom(nil, q.From, func(k Key, decode func(any)) bool {
			if looked == listingKeys || len(page.Items) == listingItems {
				page.Next = k
				return false
			}
			looked++
			if k.Table() == table {
				var value T
				decode(&value)
				if match(&value) {
					page.Items = append(page.Items, value)
				}
			}
			return true
		})
		return page, nil
	})
}
