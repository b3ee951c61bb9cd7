package client

// A Field is an optional part of a new post, comment or account. The server refuses one that does not apply.
type Field struct {
	name  string
	value any
}

// WithImages attaches uploads from [Client.UploadImage] to a post or a comment, whose text may then be empty.
func WithImages(images ...AttachmentRef) Field {
	return Field{"images", append([]AttachmentRef{}, images...)} // in an edit, null would keep the images
}

// WithCategory files a post under the category with a slug.
func WithCategory(slug string) Field { return Field{"category", slug} }

// WithTags gives a post tags.
func WithTags(tags ...string) Field { return Field{"tags", append([]string{}, tags...)} }

// WithHandle gives an account a chosen handle instead of one derived from its name.
func WithHandle(handle string) Field { return Field{"handle", handle} }

// WithInvitation signs up with an invitation's link or token.
func WithInvitation(invitation string) Field { return Field{"invitation", invitation} }

// WithMessage adds a message for the moderators, if sign-ups need approval.
func WithMessage(message string) Field { return Field{"message", message} }

// requestBody combines the required and the optional fields of a request.
func requestBody(required map[string]string, optional ...Field) map[string]any {
	body := map[string]any{}
	for name, value := range required {
		body[name] = value
	}
	for _, f := range optional {
		body[f.name] = f.value
	}
	return body
}
