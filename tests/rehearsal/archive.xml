<?xml version="1.0" encoding="UTF-8"?>
<rss version="2.0" xmlns:content="http://purl.org/rss/1.0/modules/content/" xmlns:dc="http://purl.org/dc/elements/1.1/"
  xmlns:wp="http://wordpress.org/export/1.2/">
<channel>
  <title>The Lowmere Bell</title>
  <link>https://old.example</link>
  <language>en-GB</language>
  <wp:wxr_version>1.2</wp:wxr_version>
  <wp:base_site_url>https://old.example</wp:base_site_url>
  <wp:base_blog_url>https://old.example</wp:base_blog_url>
  <wp:author>
    <wp:author_id>1</wp:author_id>
    <wp:author_login>mara</wp:author_login>
    <wp:author_display_name>Mara Velde</wp:author_display_name>
  </wp:author>
  <item>
    <title>The mill</title>
    <guid isPermaLink="false">https://old.example/wp-content/uploads/2019/05/mill.jpg</guid>
    <wp:post_id>10</wp:post_id>
    <wp:post_type>attachment</wp:post_type>
    <wp:status>inherit</wp:status>
    <wp:attachment_url>https://old.example/wp-content/uploads/2019/05/mill.jpg</wp:attachment_url>
  </item>
  <item>
    <title>The old mill turns again</title>
    <link>https://old.example/2019/05/old-mill/</link>
    <dc:creator>mara</dc:creator>
    <guid isPermaLink="false">https://old.example/?p=11</guid>
    <content:encoded><![CDATA[<p>Volunteers have repaired all four sails.</p>]]></content:encoded>
    <wp:post_id>11</wp:post_id>
    <wp:post_date_gmt>2019-05-04 09:30:00</wp:post_date_gmt>
    <wp:post_name>old-mill</wp:post_name>
    <wp:post_type>post</wp:post_type>
    <wp:status>publish</wp:status>
    <category domain="category" nicename="heritage">Heritage</category>
    <wp:postmeta><wp:meta_key>_thumbnail_id</wp:meta_key><wp:meta_value>10</wp:meta_value></wp:postmeta>
    <wp:comment>
      <wp:comment_id>1</wp:comment_id>
      <wp:comment_author>Tom Reed</wp:comment_author>
      <wp:comment_date_gmt>2019-05-05 10:00:00</wp:comment_date_gmt>
      <wp:comment_content>My grandfather was the last miller.</wp:comment_content>
      <wp:comment_approved>1</wp:comment_approved>
      <wp:comment_type>comment</wp:comment_type>
      <wp:comment_parent>0</wp:comment_parent>
    </wp:comment>
  </item>
  <item>
    <title>Who we are</title>
    <link>https://old.example/who-we-are/</link>
    <guid isPermaLink="false">https://old.example/?page_id=12</guid>
    <content:encoded><![CDATA[<p>The Bell has reported from the marshes since 1904.</p>]]></content:encoded>
    <wp:post_id>12</wp:post_id>
    <wp:post_date_gmt>2019-01-02 08:00:00</wp:post_date_gmt>
    <wp:post_name>who-we-are</wp:post_name>
    <wp:post_type>page</wp:post_type>
    <wp:status>publish</wp:status>
  </item>
</channel>
</rss>
