using Broadsheet.Hosting.Followers;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>Shows, updates or removes an article when Storage announces it.</summary>
internal sealed class ShowArticle(ReadModelSync follower) : ArticleConsumer(follower);
