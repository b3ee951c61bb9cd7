// Command moderated contains example integrations that send their content to a ticketing server for moderation:
// chat.go, coral.go and mastodon.go. README.md explains how to run them.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"

	"ticketing/client"
)

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) != 3 {
		return errors.New("usage: moderated chat|coral|mastodon SPACE ADDRESS, such as chat my-chat 127.0.0.1:9000")
	}
	api, err := client.New(os.Getenv("TICKETING_URL"), client.Options{Token: os.Getenv("TICKETING_TOKEN")})
	if err != nil {
		return fmt.Errorf("TICKETING_URL: %w", err)
	}
	ln, err := net.Listen("tcp", args[2])
	if err != nil {
		return err
	}
	switch space := args[1]; args[0] {
	case "chat":
		return newChat(api, space).serve(ctx, ln)
	case "coral":
		return http.Serve(ln, &coral{api, space, os.Getenv("CORAL_SECRET")})
	case "mastodon":
		return http.Serve(ln, newMastodon(api, space))
	}
	return fmt.Errorf("there is no example %q", args[0])
}
