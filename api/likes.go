package api

// Likes is the response to adding or removing a like.
type Likes struct {
	Meta
	Likes int  `json:"likes"` // the item's count afterward
	Liked bool `json:"liked"` // by the caller
}
