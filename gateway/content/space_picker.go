package content

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// A spacePicker is the data of a form's list of categories and spaces.
type spacePicker struct {
	Options []spaceLabel // the zero value is the default space
	Chosen  string       // see placeKey
}

// pickSpaces lists the spaces that the caller can read and that offer accepts: the default space, which offer gets as
// nil, with its categories, and then the others.
func pickSpaces(c *edge.Call, offer func(*domain.Space) bool) (*spacePicker, error) {
	spaces, err := c.Spaces()
	if err != nil {
		return nil, err
	}
	p := &spacePicker{Options: spaceLabels(slices.DeleteFunc(spaces, func(s domain.Space) bool { return !offer(&s) }))}
	if _, err := c.In(domain.FirstSpace); err == nil && offer(nil) {
		p.Options = slices.Concat([]spaceLabel{{}}, categoryLabels(c.Edge.Categories()), p.Options)
	}
	return p, nil
}

// spacesForNewPost lists the categories and spaces in which the caller can start a thread.
func spacesForNewPost(c *edge.Call) (*spacePicker, error) {
	picker, err := pickSpaces(c, c.MayStartThread)
	if err != nil {
		return nil, err
	}

	picker.Options = slices.DeleteFunc(picker.Options, func(l spaceLabel) bool {
		_, category := parsePlaceKey(l.Slug)
		return c.CheckStaffCategory(category) != nil
	})
	return picker, nil
}

// mayStartThread reports whether a topic list offers New post. On the home page, any space will do.
func mayStartThread(c *edge.Call) (bool, error) {
	if may := c.MayStartThread(c.Space); may || c.Space != nil {
		return may, nil
	}
	picker, err := spacesForNewPost(c)
	return err == nil && len(picker.Options) > 0, err
}
