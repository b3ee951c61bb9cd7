<?xml version="1.0" encoding="utf-8"?>
<disqus xmlns="http://disqus.com" xmlns:dsq="http://disqus.com/disqus-internals" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
<category dsq:id="1"><forum>garden</forum><title>General</title><isDefault>true</isDefault></category>
<thread dsq:id="100">
<id />
<forum>garden</forum>
<category dsq:id="1" />
<link>https://garden.example/tomatoes/</link>
<title>Tomatoes &amp;amp; basil</title>
<message />
<createdAt>2015-03-01T08:00:00Z</createdAt>
<author><name>Gardener</name><isAnonymous>false</isAnonymous><username>gardener</username></author>
<isClosed>false</isClosed>
<isDeleted>false</isDeleted>
</thread>
<thread dsq:id="101">
<id>/empty/</id>
<forum>garden</forum>
<link>https://garden.example/empty/</link>
<title>Nobody wrote here</title>
<createdAt>2015-03-02T08:00:00Z</createdAt>
<author><name>Gardener</name><isAnonymous>false</isAnonymous><username>gardener</username></author>
<isDeleted>false</isDeleted>
</thread>
<thread dsq:id="102">
<id>/gone/</id>
<forum>garden</forum>
<link>https://garden.example/gone/</link>
<title>Gone</title>
<createdAt>2015-03-02T08:00:00Z</createdAt>
<author><name>Gardener</name><isAnonymous>false</isAnonymous><username>gardener</username></author>
<isDeleted>true</isDeleted>
</thread>
<post dsq:id="203">
<message><![CDATA[<p>An answer to what is gone.</p>]]></message>
<createdAt>2015-03-04T10:00:00Z</createdAt>
<isDeleted>false</isDeleted>
<isSpam>false</isSpam>
<author><email>cy@people.example</email><name>Cy</name><isAnonymous>true</isAnonymous></author>
<thread dsq:id="100" />
<parent dsq:id="202" />
</post>
<post dsq:id="201">
<message><![CDATA[<p>They grow well. See <a href="https://seeds.example/" rel="nofollow">seeds.example</a></p><p>Bye</p>]]></message>
<createdAt>2015-03-02T09:00:00Z</createdAt>
<isDeleted>false</isDeleted>
<isSpam>false</isSpam>
<author><email>bea@people.example</email><name>Bea	B.</name><isAnonymous>false</isAnonymous><username>bea</username></author>
<thread dsq:id="100" />
</post>
<post dsq:id="202">
<message><![CDATA[<p>I take that back.</p>]]></message>
<createdAt>2015-03-03T09:00:00Z</createdAt>
<isDeleted>true</isDeleted>
<isSpam>false</isSpam>
<author><name></name><isAnonymous>true</isAnonymous></author>
<thread dsq:id="100" />
<parent dsq:id="201" />
</post>
<post dsq:id="204">
<message><![CDATA[<p>Cheap watches</p>]]></message>
<createdAt>2015-03-05T09:00:00Z</createdAt>
<isDeleted>false</isDeleted>
<isSpam>true</isSpam>
<author><name>Watches</name><isAnonymous>true</isAnonymous></author>
<thread dsq:id="100" />
</post>
<post dsq:id="205">
<message><![CDATA[<p>On a page that is gone</p>]]></message>
<createdAt>2015-03-05T09:00:00Z</createdAt>
<isDeleted>false</isDeleted>
<isSpam>false</isSpam>
<author><name>Dan</name><isAnonymous>true</isAnonymous></author>
<thread dsq:id="102" />
</post>
</disqus>
