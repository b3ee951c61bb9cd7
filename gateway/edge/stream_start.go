package edge

import (
	"cmp"
	"context"

	"ticketing/domain"
)

// noteLastEvent sets [Call.LastEvent]. It must precede the page's reads, so that no change falls between them and the
// stream. Opening a watch also makes the read model keep the events that follow.
func (c *Call) noteLastEvent() {
	if !c.Route.Page || c.Caller == nil || c.Request.Header.Peek("HX-Request") != nil {
		return
	}

	watch, err := c.Edge.Services.Query.Watch(domain.Interest{}, "")
	if err != nil {
		return // the page then refreshes itself when its stream opens
	}
	defer watch.Close()

	now, cancel := context.WithCancel(context.Background())
	cancel()
	changes, _ := watch.Next(now) // returns the position even without changes
	c.LastEvent = changes.At
}

// streamStart returns the ID of the event after which a stream starts, or "" to start now. A browser cannot set the
// header on its first request, and repeats the parameter when it reconnects with the header.
func (c *Call) streamStart() (string, error) {
	last, err := c.LastEventID()
	if err != nil {
		return "", err
	}

	after, err := c.Query("after")
	return cmp.Or(last, after), err
}
