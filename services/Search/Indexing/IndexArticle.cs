using Broadsheet.Hosting.Followers;

namespace Broadsheet.Search.Indexing;

/// <summary>Indexes each new version of an article.</summary>
internal sealed class IndexArticle(IndexExportSync follower) : ArticleConsumer(follower);
