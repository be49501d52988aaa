using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage.Releases;

/// <summary>A text that was stopped still hands its embargo on to a later version that leaves it out.</summary>
public sealed class StoppedEmbargoTests : IDisposable
{
    private const string Story = "originalaaaaaaaa";
    private const string Spanish = "spanishaaaaaaaaa";

    private readonly ReleaseSite site = new();

    private DateTimeOffset Tomorrow => site.Time.GetUtcNow().AddDays(1);

    public void Dispose() => site.Dispose();

    [Fact]
    public async Task A_translation_keeps_its_embargo_when_its_original_is_unpublished()
    {
        var link = new OriginalLink { Id = Story, Version = 1 };
        await site.DeliverAsync(site.Accept(Story, article => article));
        await site.DeliverAsync(site.Accept(Spanish, one => one with { TranslationOf = link, Embargo = Tomorrow }));
        await site.DeliverAsync(site.Accept(Story, article => article with { Status = ArticleStatus.Withdrawn }));

        await site.DeliverAsync(site.Accept(Spanish, article => article with { TranslationOf = link }));

        Assert.True((await site.FindAsync(Spanish))!.IsUnderEmbargo);
    }

    [Fact]
    public async Task A_planned_text_that_meets_a_conflict_keeps_its_correction_from_readers()
    {
        var shown = site.Accept(Story, article => article);
        await site.DeliverAsync(shown);
        var late = site.Accept(Story, article => article with { RestrictedTo = ["paid"] });
        await site.DeliverAsync(site.Accept(Story, one => one with { RestrictedTo = [], Embargo = Tomorrow }));
        await site.DeliverAsync(late);

        await site.DeliverAsync(site.Accept(Story, article => article));

        Assert.Equal(shown.Article.Headline, (await site.FindAsync(Story))!.Article.Headline);
    }
}
