using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Decides commands that cannot be refused. Null means that nothing changes.</summary>
internal static class Decisions
{
    public static StoredArticle? Receive(
        StoredArticle? current,
        ArticleReceived copy,
        SiteOptions site,
        DateTimeOffset now
    ) => Decide(current, new ArticleCommand.Receive(copy), site, now);

    public static StoredArticle? Order(StoredArticle current, ArticleOrdered order, DateTimeOffset now) =>
        Decide(current, new ArticleCommand.Order(order), new SiteOptions(), now);

    public static StoredArticle? Decide(
        StoredArticle? current,
        ArticleCommand command,
        SiteOptions site,
        DateTimeOffset now
    )
    {
        var decision = ArticleDecision.Decide(current, command, site, now);
        Assert.Null(decision.Problem);
        return ReferenceEquals(decision.Value, current) ? null : decision.Value;
    }
}
