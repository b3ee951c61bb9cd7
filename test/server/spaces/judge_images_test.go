package spaces_test

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

// asFile and withImages return JSON for the Moderation API.
func asFile(file []byte) string { return `{"data":"` + base64.StdEncoding.EncodeToString(file) + `"}` }

func withImages(images ...string) string { return `"images":[` + strings.Join(images, ",") + `]` }

func stateless(fields string) string { return `{"id":"a","author":{"id":"ada"},` + fields + `}` }

func photoFile(seed uint64) []byte { return testimage.JPEG(testimage.Photo(seed, 640, 480)) }

// listHashes adds the hashes of a checked image to a new list of the space chess.
func (s *site) listHashes(name string, settings domain.HashListSettings, image client.ItemImage) {
	s.t.Helper()
	lists, by := s.Node.Services().HashLists, domain.Principal{ID: domain.NewID(0, time.Now(), 1), Roles: domain.RoleOperator}
	meta := func() domain.Meta {
		return domain.Meta{ID: domain.NewCommandID(time.Now(), rand.Uint64()), At: time.Now()}
	}
	hashes := []domain.ImageHash{{Type: domain.HashPDQ, Value: [32]byte(must(hex.DecodeString(image.PDQ)))},
		{Type: domain.HashSHA256, Value: [32]byte(must(hex.DecodeString(image.SHA256)))}}
	must(lists.SaveHashList(s.ctx, domain.SaveHashList{Meta: meta(), By: by, Space: "chess", Name: name,
		HashListSettings: settings}))
	must(lists.ChangeHashes(s.ctx, domain.ChangeHashes{Meta: meta(), By: by, Space: "chess", Name: name,
		Mode: domain.AddHashes, Hashes: hashes, IfMatch: domain.AnyMatch}))
	s.until("the list applies", func() bool {
		return s.judge("judge", stateless(withImages(`{"sha256":"`+image.SHA256+`"}`))).Action == "reject"
	})
}

func TestJudgeReturnsImageFacts(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	photo := testimage.Photo(1, 640, 480)
	// The appended bytes make the body larger than any that a route without images takes from an API key.
	file := append(testimage.PhonePhoto(photo), make([]byte, 9<<20)...)
	v := must(s.as(s.key("chess", "judge").Key, "").Judge(s.ctx, "chess", client.JudgedText{ID: "a",
		Author: client.Writer{ID: "ada"}, Images: []client.JudgedImage{{Data: file}, {Data: testimage.PNG(photo)}}}))
	if v.Action != "allow" || len(v.Images) != 2 || len(v.Labels) > 0 {
		t.Fatalf("%+v", v)
	}
	got := v.Images[0]
	s.equal("facts", []any{got.SHA256, got.Width, got.Height, got.Bytes, got.Format, got.Stored, v.Images[1].Format},
		fmt.Sprintf("[%x 640 480 %d jpeg false png]", sha256.Sum256(file), len(file)))
	s.equal("hash", []any{len(got.PDQ), got.Quality >= domain.PDQMinQuality}, "[64 true]")

	hashes := s.judge("judge", stateless(withImages(`{"pdq":"`+strings.ToUpper(got.PDQ)+`","quality":0}`)))
	s.equal("only hashes", []any{hashes.Action, hashes.Images}, []any{"allow", []client.ItemImage{{PDQ: got.PDQ}}})

	encoded := base64.StdEncoding.EncodeToString(testimage.PNG(photo))
	for name, data := range map[string]string{
		"data: URL":       "data:image/png;base64," + encoded,
		"no padding":      strings.TrimRight(encoded, "="),
		"line breaks":     encoded[:76] + `\r\n` + encoded[76:] + `\n`,
		"escaped slashes": strings.ReplaceAll(encoded, "/", `\/`),
		"URL alphabet":    base64.URLEncoding.EncodeToString(testimage.PNG(photo)),
	} {
		s.equal(name, s.judge("judge", stateless(withImages(`{"data":"`+data+`"}`))).Images, v.Images[1:])
	}
}

func TestJudgeRefusesBadImages(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	file, pdq := photoFile(1), strings.Repeat("5a", 32)
	for images, want := range map[string]string{
		``:                                       "Text is required",
		`{}`:                                     "Send the file in data",
		`{"data":""}`:                            "is empty",
		`{"data":7}`:                             "base64",
		`{"data":"https://example.org/a.png"}`:   "URLs are not fetched",
		`{"data":"QQ==","pdq":"` + pdq + `"}`:    "not both",
		`{"pdq":"5a","quality":90}`:              "64 hexadecimal digits",
		`{"sha256":"5a"}`:                        "64 hexadecimal digits",
		`{"pdq":"` + pdq + `"}`:                  "needs its quality",
		`{"pdq":"` + pdq + `","quality":101}`:    "needs its quality",
		strings.Repeat(`{},`, 4) + `{}`:          "at most 4 images",
		asFile([]byte("Hello.")):                 "not a JPEG",
		asFile(file) + "," + asFile(file[:5000]): "images.1.data",
		asFile(testimage.Bomb(6000, 6000)):       "25 megapixels",
		asFile(slices.Concat(file, make([]byte, domain.MaxImageBytes))): "at most 10 MB",
	} {
		status, body := s.request(s.Operator.Token(), "POST", "/api/spaces/chess/judge", stateless(withImages(images)))
		if status != 400 || !strings.Contains(body, want) {
			t.Errorf("%.60s: %d %s, want %q", images, status, body, want)
		}
	}
	long := `"text":"` + strings.Repeat("a", 300<<10) + `",`
	s.equal("a long text", s.judge("judge", stateless(long+withImages(asFile(file)))).Status, 413)
}

func TestJudgeMatchesImages(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	check := func(image string) result { return s.judge("judge", stateless(withImages(image))) }
	listed, secret := check(asFile(photoFile(1))).Images[0], check(asFile(photoFile(2))).Images[0]
	s.listHashes("scams", domain.HashListSettings{}, listed)
	s.listHashes("secret", domain.HashListSettings{Restricted: true}, secret)

	exact := check(asFile(photoFile(1)))
	s.equal("the same file", []any{exact.Action, exact.Images[0].Matches},
		[]any{"reject", []client.ItemImageMatch{{List: "scams", Exact: true}}})
	edited := testimage.JPEG(testimage.Mirror(testimage.Shrink(testimage.Photo(1, 640, 480), 320)))
	s.equal("a smaller mirror image", check(asFile(edited)).Action, "hold")
	byHash := check(`{"pdq":"` + listed.PDQ + `","quality":100}`)
	s.equal("its hash", []any{byHash.Action, *byHash.Images[0].Matches[0].Distance}, "[hold 0]")
	s.equal("a hash of low quality", check(`{"pdq":"`+listed.PDQ+`","quality":49}`).Action, "allow")
	s.equal("another photo", check(asFile(photoFile(3))).Action, "allow")
	s.equal("restricted", check(asFile(photoFile(2))).Images[0].Matches, []client.ItemImageMatch{{Restricted: true}})

	alt := check(`{"sha256":"` + strings.Repeat("1", 64) + `","alt":"A patzer"}`)
	s.equal("alt text", []any{alt.Action, alt.Hits, alt.Places}, "[reject [patzer] []]")
}

func TestBatchWithImages(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	items := batch(stored("a", `"text":""`), stored("b", withImages(asFile([]byte("Hello.")))),
		stored("c", `"text":"A patzer."`), stored("d", withImages(asFile(photoFile(1)))))
	r := s.judge("judge/batch", `{"partial":true,`+items[1:])
	if len(r.Items) != 4 || r.Items[0].Error == nil || r.Items[1].Error == nil {
		t.Fatalf("%+v", r)
	}
	s.equal("partial", []any{r.Items[1].Error.Status, r.Items[1].Action, r.Items[2].Action, len(r.Items[2].Images),
		r.Items[3].Action, len(r.Items[3].Images)}, "[400 hold reject 0 allow 1]")

	bad := stored("f", withImages(asFile([]byte("Hello."))))
	s.equal("no valid item", len(s.judge("judge/batch", `{"partial":true,`+batch(bad)[1:]).Items), 1)
	status, body := s.request(s.Operator.Token(), "POST", "/api/spaces/chess/judge/batch",
		batch(stored("e", `"text":"Hello."`), bad))
	s.equal(body, []any{status, strings.Contains(body, "items.1.images.0.data")}, "[400 true]")
	status, _ = s.request(s.Operator.Token(), "GET", "/api/spaces/chess/items?author=by-e&id=e", "")
	s.equal("the other item of a failed batch", status, 404)
}

func TestStoredItemWithOnlyAnImage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	listed := s.judge("judge", stateless(withImages(asFile(photoFile(1))))).Images[0]
	s.listHashes("scams", domain.HashListSettings{}, listed)
	item := stored("a", withImages(asFile(photoFile(1))))
	first := s.judge("judge", item)
	s.equal("again", []any{first.Action, s.judge("judge", item).Decision}, []any{"reject", first.Decision})
	s.equal("another image", s.judge("judge", stored("a", withImages(asFile(photoFile(2))))).Code, "revision_reused")

	_, body := s.request(s.Operator.Token(), "GET", "/api/spaces/chess/items?author=by-a&id=a", "")
	s.equal("the item has its hash", strings.Contains(body, listed.PDQ), true)
	page := first.Appeal[strings.Index(first.Appeal, "/appeals/"):]
	status, body := s.request("", "GET", page, "")
	s.equal("appeal page", []any{status, strings.Contains(body, "1 image"), strings.Contains(body, "scams"),
		strings.Contains(body, "></blockquote>")}, "[200 true false false]")
	status, _ = s.request(s.Operator.Token(), "POST", "/api/spaces/chess/appeals",
		`{"id":"a","author":{"id":"by-a"},"reason":"It is my own photo."}`)
	s.equal("appeal", []any{status / 100, s.ticketFor(domain.TicketAppeal, "a").Outside.Images[0].PDQ}, []any{2, listed.PDQ})

	s.request(s.Operator.Token(), "DELETE", "/api/spaces/chess/items?author=by-a&id=a", "")
	for _, path := range []string{"/api/spaces/chess/items?author=by-a&id=a", "/api/spaces/chess/authors?id=by-a",
		"/api/tickets?space=chess&state=closed", "/api/decisions/" + first.Decision} {
		_, body = s.request(s.Operator.Token(), "GET", path, "")
		s.equal("after deletion, the hash in "+path, strings.Contains(body, listed.PDQ), false)
	}
}

// A stored item whose images take longer than the caller waits is still evaluated.
func TestImagesAfterTimeout(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	file := testimage.JPEG(testimage.Photo(1, 1600, 1200))
	r := s.judge("judge", stored("a", `"text":"A gambit.","timeoutMs":1,"onTimeout":"flag",`+withImages(asFile(file))))
	s.equal("the fallback", r.Action, "flag")
	s.until("the item is evaluated in the background", func() bool { return len(s.openTickets()) > 0 })
	s.equal("the ticket's image", s.ticketFor(domain.TicketHeld, "a").Outside.Images[0].Width, 1600)
}

func TestStoredItemsKeepCopiesForReview(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	isStored := func(item string) bool { return s.judge("judge", item).Images[0].Stored }
	photo := withImages(asFile(photoFile(1)))
	s.equal("uploads are off", isStored(stored("off", photo)), false)

	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{ImageUploads: new(true)}))
	s.equal("stored, repeated, stateless", []bool{isStored(stored("a", photo)), isStored(stored("a", photo)),
		isStored(stateless(photo))}, "[true true false]")
	services := s.Node.Services()
	item := must(services.External.ExternalItem(s.ctx, domain.OutsideText{Space: "chess", Writer: "by-a", Key: "a"}, nil))
	upload := must(services.Images.ImageUpload(s.ctx, item.Text.Images.List[0].Upload))
	copied := must(services.Images.ReadImage(s.ctx, &upload, domain.ImageFull))
	s.equal("the copy", domain.Digest(sha256.Sum256(copied)), item.Text.Images.List[0].CopySHA256)

	s.listHashes("secret", domain.HashListSettings{Restricted: true}, s.judge("judge", stateless(photo)).Images[0])
	s.equal("a restricted image", isStored(stored("b", photo)), false)
}

func TestVerdictsDoNotNeedTheImageStore(t *testing.T) {
	t.Parallel()
	bucket := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusServiceUnavailable)
	}))
	t.Cleanup(bucket.Close)
	s := newSite(t, func(c *config.Config) {
		c.S3Endpoint, c.S3Bucket, c.S3AccessKey, c.S3SecretKey = bucket.URL, "images", "access", "secret"
	})
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{ImageUploads: new(true)}))
	photo := withImages(asFile(photoFile(1)))
	s.equal("stateless", s.judge("judge", stateless(photo)).Images[0].StorageError, "")
	r := s.judge("judge/batch", batch(stored("a", photo), stored("b", `"text":"`+shortened+`",`+photo)))
	for i, action := range []string{"allow", "hold"} {
		image := r.Items[i].Images[0]
		s.equal("stored", []any{r.Items[i].Action, image.Stored, image.StorageError},
			[]any{action, false, "The image store is unavailable."})
	}
}

func TestOneFailedCopyDoesNotAffectTheBatch(t *testing.T) {
	t.Parallel()
	var writes atomic.Int32
	bucket := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut && writes.Add(1) == 1 {
			w.WriteHeader(http.StatusForbidden)
		}
	}))
	t.Cleanup(bucket.Close)
	s := newSite(t, func(c *config.Config) {
		c.S3Endpoint, c.S3Bucket, c.S3AccessKey, c.S3SecretKey = bucket.URL, "images", "access", "secret"
		c.S3Region = "test"
	})
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{ImageUploads: new(true)}))
	photo := withImages(asFile(photoFile(1)))
	r := s.judge("judge/batch", batch(stored("a", photo), stored("b", photo)))
	s.equal("stored", []bool{r.Items[0].Images[0].Stored, r.Items[1].Images[0].Stored}, "[false true]")
}
