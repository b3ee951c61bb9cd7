package upload

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/importer/youtube"
)

// Video is a file of the collection.
type Video struct {
	file, title string
	Rows        []youtube.Row
	faults      []youtube.Fault
	repeated    int // rows skipped because of a duplicate COMMENT_ID
}

// ReadVideo reads one file of the collection. It drops the comments whose ids are in seen, and adds the others to it.
func ReadVideo(name string, r io.Reader, seen map[string]bool) (v Video, err error) {
	v = Video{file: name, title: videoTitle(name)}
	if v.Rows, v.faults, err = youtube.Read(r); err == nil {
		v.unique(seen)
	}
	return v, err
}

// unique drops rows with a duplicate ID. A duplicate could get a different derived time, and become a separate item.
func (v *Video) unique(seen map[string]bool) {
	all := len(v.Rows)
	v.Rows = slices.DeleteFunc(v.Rows, func(r youtube.Row) bool {
		again := seen[r.ID]
		seen[r.ID] = true
		return again
	})
	v.repeated = all - len(v.Rows)
}

var videoNumber = regexp.MustCompile(`^(?i:youtube)\d*[-_ ]+`)

// videoTitle derives a title from a file name, such as "Psy" from "examples/data/Youtube01-Psy.csv".
func videoTitle(file string) string {
	name := filepath.Base(file)
	name = youtube.Name(strings.TrimSuffix(name, filepath.Ext(name)))
	if title := videoNumber.ReplaceAllString(name, ""); title != "" {
		return title
	}
	return name
}

// importerKey is the import key of the author of the videos' posts.
const importerKey = "import:youtube"

// Videos imports each video as a post with its comments. The summary is valid also if there is an error.
func Videos(ctx context.Context, to Server, videos []Video, progress Progress) (*Uploader, Summary, error) {
	total := 1
	for _, v := range videos {
		total += len(v.Rows) + len(authors(v)) + 1
	}
	im := newUploader(to)
	im.advance, im.done = progress(total)
	err := im.addVideos(ctx, videos)
	s, ferr := im.finish(ctx)
	return im, s, cmp.Or(err, ferr)
}

func (im *Uploader) addVideos(ctx context.Context, videos []Video) error {
	if err := im.add(ctx, sourced{api.Row{Type: "user", Key: importerKey, Name: "YouTube import"}, "", 0}); err != nil {
		return err
	}
	var comments []sourced
	for _, v := range videos {
		below, err := im.video(ctx, v)
		if err != nil {
			return err
		}
		comments = append(comments, below...)
		im.summary.Files++
	}
	// Rules count comments as they arrive, but a file may list the newest first.
	slices.SortStableFunc(comments, func(a, b sourced) int { return a.CreatedAt.Compare(b.CreatedAt) })
	return im.addAll(ctx, comments)
}

// video adds a video's post and its commenters' accounts, and returns the comments.
func (im *Uploader) video(ctx context.Context, v Video) (comments []sourced, err error) {
	for _, f := range v.faults {
		im.fault(v.file, f.Line, f.Err.Error())
	}
	if len(v.Rows) == 0 {
		return nil, nil
	}
	im.summary.Comments.Existing += v.repeated
	rows := authors(v)
	post := api.Row{
		Type:      "post",
		Key:       youtube.KeyPrefix + "video/" + v.title,
		Author:    importerKey,
		Title:     v.title,
		Body:      "Comments on the video " + v.title + " on YouTube.",
		CreatedAt: earliest(v.Rows),
	}
	for _, r := range v.Rows {
		comments = append(comments, sourced{api.Row{
			Type:      "comment",
			Key:       commentKey(r),
			Post:      post.Key,
			Author:    authorKey(r),
			Text:      r.Text,
			CreatedAt: r.At,
		}, v.file, r.Line})
	}
	return comments, im.addAll(ctx, append(rows, sourced{post, v.file, 1}))
}

// authors returns the user rows for a video's commenters, in order of first appearance.
func authors(v Video) (users []sourced) {
	seen := map[string]bool{}
	for _, r := range v.Rows {
		if key := authorKey(r); !seen[key] {
			seen[key] = true
			users = append(users, sourced{api.Row{Type: "user", Key: key, Name: r.Name}, v.file, r.Line})
		}
	}
	return users
}

func commentKey(r youtube.Row) string { return youtube.KeyPrefix + r.ID }

// authorKey derives an import key from the author's raw name, because cleaned names of different people could collide.
// All authors without a name share one account.
func authorKey(r youtube.Row) string {
	name := r.Author
	switch {
	case strings.TrimSpace(name) == "":
		name = youtube.NoName
	case len(name) > 150: // keys have at most 200 bytes
		sum := sha256.Sum256([]byte(name))
		name = hex.EncodeToString(sum[:])
	}
	return youtube.KeyPrefix + name
}

func earliest(rows []youtube.Row) time.Time {
	first := rows[0].At
	for _, r := range rows {
		if r.At.Before(first) {
			first = r.At
		}
	}
	return first
}

// CommentID returns the id that the server gave a row.
func (im *Uploader) CommentID(r youtube.Row) (domain.ID, bool) {
	id, ok := im.ids["comment\x00"+commentKey(r)]
	return id, ok
}

// Items counts the posts and comments that are on the server.
func (im *Uploader) Items() (n int) {
	for key := range im.ids {
		if !strings.HasPrefix(key, "user\x00") {
			n++
		}
	}
	return n
}
