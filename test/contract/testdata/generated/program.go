// An app's first day with a client by oapi-codegen: an account, a thread, an edit that comes too late, a limit, a rule's upload.
package main

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"os"
	"strconv"
)

func main() {
	url, operator, password, module := os.Args[1], os.Args[2], os.Args[3], os.Args[4]
	ctx := context.Background()
	api, err := NewClientWithResponses(url)
	check(err)

	account := NewAccount{Email: "gus@example.org", Password: password, Name: new("Gus"), Tokens: new(true)}
	signed, err := api.SignUpWithResponse(ctx, nil, account)
	check(err)
	token, err := api.CreateTokenWithResponse(ctx, nil, TokenRequest{RefreshToken: &signed.JSON201.Tokens.RefreshToken})
	check(err)
	me := bearer(token)

	post, err := api.CreatePostWithResponse(ctx, nil, NewPost{Title: "Hello", Body: new("From a generated client.")}, me)
	check(err)
	thread := post.JSON201.Id
	var position string // lists follow writes; with it they wait for the last one
	for _, text := range []string{"One", "Two"} {
		made, err := api.CreateCommentWithResponse(ctx, thread, nil, NewComment{Text: &text}, me)
		check(err)
		position = made.HTTPResponse.Header.Get("Position")
	}
	first, err := api.ListCommentsWithResponse(ctx, thread, &ListCommentsParams{Limit: new(1), Position: &position}, me)
	check(err)
	second, err := api.ListCommentsWithResponse(ctx, thread, &ListCommentsParams{Limit: new(1), Cursor: first.JSON200.Next}, me)
	check(err)

	c := second.JSON200.Items[0]
	read := &EditCommentParams{IfMatch: strconv.Quote(strconv.FormatInt(*c.Version, 10))}
	edited, err := api.EditCommentWithResponse(ctx, thread, c.Id, read, CommentEdit{Text: new("Three")}, me)
	check(err)
	late, err := api.EditCommentWithResponse(ctx, thread, c.Id, read, CommentEdit{Text: new("Four")}, me)
	check(err)
	account.Email = "gil@example.org"
	another, err := api.SignUpWithResponse(ctx, nil, account)
	check(err)
	wait, err := strconv.Atoi(another.HTTPResponse.Header.Get("Retry-After"))
	check(err)

	trusted, err := api.CreateTokenWithResponse(ctx, nil, TokenRequest{Email: &operator, Password: &password})
	check(err)
	bytes, err := os.Open(module)
	check(err)
	uploaded, err := api.UploadPluginWithBodyWithResponse(ctx, "scores", nil, "application/wasm", bytes, bearer(trusted))
	check(err)
	fmt.Println(c.Text != first.JSON200.Items[0].Text, edited.JSON200.Text, late.StatusCode(), late.ApplicationproblemJSON412.Code,
		another.StatusCode(), another.ApplicationproblemJSON429.Code, wait > 0, uploaded.JSON201.State)
}

// bearer makes requests with a token.
func bearer(t *CreateTokenResponse) RequestEditorFn {
	return func(_ context.Context, r *http.Request) error {
		r.Header.Set("Authorization", "Bearer "+t.JSON200.AccessToken)
		return nil
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
