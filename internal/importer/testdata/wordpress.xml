<?xml version="1.0" encoding="UTF-8" ?>
<rss version="2.0" xmlns:excerpt="http://wordpress.org/export/1.2/excerpt/" xmlns:content="http://purl.org/rss/1.0/modules/content/" xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:wp="http://wordpress.org/export/1.2/">
<channel>
<title>Garden</title>
<link>https://garden.example</link>
<wp:wxr_version>1.2</wp:wxr_version>
<wp:base_site_url>https://garden.example</wp:base_site_url>
<wp:base_blog_url>https://garden.example</wp:base_blog_url>
<wp:author><wp:author_id>1</wp:author_id><wp:author_login><![CDATA[gard]]></wp:author_login><wp:author_email><![CDATA[gard@garden.example]]></wp:author_email><wp:author_display_name><![CDATA[The Gardener]]></wp:author_display_name></wp:author>
<item>
<title>Beans</title>
<link>https://garden.example/beans/</link>
<pubDate>Mon, 02 Mar 2015 08:00:00 +0000</pubDate>
<dc:creator><![CDATA[gard]]></dc:creator>
<content:encoded><![CDATA[<!-- wp:paragraph --><p>Sow them in May.</p>]]></content:encoded>
<excerpt:encoded><![CDATA[]]></excerpt:encoded>
<wp:post_id>7</wp:post_id>
<wp:post_date><![CDATA[2015-03-02 09:00:00]]></wp:post_date>
<wp:post_date_gmt><![CDATA[2015-03-02 08:00:00]]></wp:post_date_gmt>
<wp:status><![CDATA[publish]]></wp:status>
<wp:post_type><![CDATA[post]]></wp:post_type>
<wp:post_password><![CDATA[]]></wp:post_password>
<wp:comment>
<wp:comment_id>12</wp:comment_id>
<wp:comment_author><![CDATA[Eve]]></wp:comment_author>
<wp:comment_author_email><![CDATA[]]></wp:comment_author_email>
<wp:comment_date><![CDATA[2015-03-04 10:00:00]]></wp:comment_date>
<wp:comment_date_gmt><![CDATA[2015-03-04 09:00:00]]></wp:comment_date_gmt>
<wp:comment_content><![CDATA[Mine did not.]]></wp:comment_content>
<wp:comment_approved><![CDATA[1]]></wp:comment_approved>
<wp:comment_type><![CDATA[comment]]></wp:comment_type>
<wp:comment_parent>11</wp:comment_parent>
</wp:comment>
<wp:comment>
<wp:comment_id>11</wp:comment_id>
<wp:comment_author><![CDATA[Dan]]></wp:comment_author>
<wp:comment_author_email><![CDATA[dan@people.example]]></wp:comment_author_email>
<wp:comment_date><![CDATA[2015-03-03 10:00:00]]></wp:comment_date>
<wp:comment_date_gmt><![CDATA[2015-03-03 09:00:00]]></wp:comment_date_gmt>
<wp:comment_content><![CDATA[They came up
in a week. <strong>Thanks!</strong>]]></wp:comment_content>
<wp:comment_approved><![CDATA[1]]></wp:comment_approved>
<wp:comment_type><![CDATA[]]></wp:comment_type>
<wp:comment_parent>0</wp:comment_parent>
</wp:comment>
<wp:comment>
<wp:comment_id>13</wp:comment_id>
<wp:comment_author><![CDATA[Another blog]]></wp:comment_author>
<wp:comment_date_gmt><![CDATA[2015-03-05 09:00:00]]></wp:comment_date_gmt>
<wp:comment_content><![CDATA[[...] beans [...]]]></wp:comment_content>
<wp:comment_approved><![CDATA[1]]></wp:comment_approved>
<wp:comment_type><![CDATA[pingback]]></wp:comment_type>
<wp:comment_parent>0</wp:comment_parent>
</wp:comment>
</item>
<item>
<title>A draft</title>
<link>https://garden.example/?p=8</link>
<dc:creator><![CDATA[gard]]></dc:creator>
<wp:post_id>8</wp:post_id>
<wp:post_date_gmt><![CDATA[0000-00-00 00:00:00]]></wp:post_date_gmt>
<wp:status><![CDATA[draft]]></wp:status>
<wp:post_type><![CDATA[post]]></wp:post_type>
<wp:comment><wp:comment_id>14</wp:comment_id><wp:comment_content><![CDATA[Not for everybody]]></wp:comment_content><wp:comment_approved>1</wp:comment_approved></wp:comment>
</item>
<item><title>Alone</title><link>https://garden.example/alone/</link><wp:post_id>9</wp:post_id><wp:status>publish</wp:status></item>
</channel>
</rss>
