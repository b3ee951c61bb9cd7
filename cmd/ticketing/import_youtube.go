package main

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/internal/importer/upload"
)

func (a *app) importYouTube() *cobra.Command {
	return a.importCommand("youtube FILE…", "Import comment files of the YouTube Spam Collection",
		`Every file is a video, and becomes a post by the account "YouTube import"; authors become accounts
without a password. Dates are kept; a comment without one takes the time of the dated comment before
it in the file. The oldest comments of all files go first. Importing a file again changes nothing.`,
		func(ctx context.Context, api *client.Client, files []string) (upload.Summary, error) {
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
	seen := map[string]bool{} // of all files: ids are the site's
	for i, name := range files.names {
		err := files.each(name, func(r io.Reader) (err error) {
			if videos[i], err = upload.ReadVideo(name, r, seen); err != nil {
				err = fmt.Errorf("%s: %w", name, cause(err))
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return videos, nil
}
