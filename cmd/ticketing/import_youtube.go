package main

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/display"
	"ticketing/internal/importer/upload"
)

func (a *app) importYouTube() *cobra.Command {
	return a.importCommand("youtube FILE…", "Import comment files from the YouTube Spam Collection",
		`Import comment files from the YouTube Spam Collection. Each file is one video and becomes a post by
the account "YouTube import". Authors become accounts without a password.

Dates are preserved. A comment without a date gets the date of the previous dated comment in the
file. Comments from all files are imported oldest first. Importing a file again changes nothing.`,
		func(ctx context.Context, api upload.Server, files []string) (upload.Summary, error) {
			videos, err := readVideos(commentFiles{files, a.eachFile})
			if err != nil {
				return upload.Summary{}, err
			}
			_, s, err := upload.Videos(ctx, api, videos, a.importProgress)
			return s, err
		})
}

func readVideos(files commentFiles) ([]upload.Video, error) {
	videos := make([]upload.Video, len(files.names))
	seen := map[string]bool{} // shared by all files, because comment IDs are unique across videos
	for i, name := range files.names {
		err := files.each(name, func(r io.Reader) (err error) {
			if videos[i], err = upload.ReadVideo(name, r, seen); err != nil {
				err = fmt.Errorf("%s: %w", name, display.Cause(err))
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return videos, nil
}
