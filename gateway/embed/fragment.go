package embed

import (
	"bytes"
	"html/template"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// fragmentView is the data of the HTML fragment.
type fragmentView struct {
	Count    uint32
	Comments []*fragmentComment
	URL      string // of the thread on this server
	More     bool   // the fragment does not have all comments
}

type fragmentComment struct {
	*domain.Comment
	HTML       template.HTML
	Thumbnails []api.Attachment
	Replies    []*fragmentComment
}

// inertMarks escapes the characters with which a site's template engine or shortcodes would find code in a comment.
var inertMarks = strings.NewReplacer("{", "&#123;", "}", "&#125;", "[", "&#91;", "$", "&#36;", "`", "&#96;")

// GetFragment responds with a page's published comments as HTML that a site can include in the page.
func (g *Handlers) GetFragment(c *edge.Call) error {
	p, err := g.requestedPage(c)
	if err != nil {
		return err
	}
	language, err := g.language(c)
	if err != nil {
		return err
	}
	v, err := g.fragmentOf(c, p)
	if err != nil {
		return err
	}
	var b bytes.Buffer
	if err := g.ExecuteIn(&b, language.Code(), "embed_fragment.html", v); err != nil {
		return domain.Wrap("embed.GetFragment", err)
	}
	allowCaching(c)
	c.Response.Header.Set("X-Robots-Tag", "noindex") // search engines should list the page that includes it
	c.SetContentType("text/html; charset=utf-8")
	c.SetBodyString(inertMarks.Replace(b.String()))
	return nil
}

// fragmentOf reads as an anonymous visitor, because the caller publishes the result whichever token it has.
func (g *Handlers) fragmentOf(c *edge.Call, p page) (*fragmentView, error) {
	v := &fragmentView{URL: g.Home() + plainLinkPath + "?" + p.query()}
	post, err := g.threadOf(c, p)
	if err != nil || post == nil || !post.Post.Visible() {
		return v, err
	}
	tree, err := g.Services.Forum.Tree(c.Context(), domain.Viewer{}, post.Post.ID,
		domain.TreeRequest{Limit: domain.MaxLimit})
	if err != nil {
		return nil, domain.Wrap("embed.fragmentOf", err)
	}
	v.Count, v.More, v.URL = tree.Post.Comments, tree.Next != "", g.Home()+threadPath(post.Post.ID)
	lists := []*[]*fragmentComment{&v.Comments} // by depth
	for i := range tree.Rows {
		row := &tree.Rows[i]
		m := new(fragmentComment)
		if row.More > 0 {
			v.More = true
			continue
		}
		if !row.Placeholder {
			m.Comment, m.Thumbnails = &row.Comment, g.fragmentImages(c, &row.Comment)
			m.HTML = template.HTML(g.render(c.Context(), &m.Content, m.Text))
		}
		*lists[row.Depth] = append(*lists[row.Depth], m)
		lists = append(lists[:row.Depth+1], &m.Replies)
	}
	return v, nil
}
