using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage.Releases;

/// <summary>Kills and revivals of a story, its translation, and a translation of that.</summary>
public sealed class TranslationKillTests : IDisposable
{
    private const string Story = "originalaaaaaaaa";
    private const string Spanish = "spanishaaaaaaaaa";
    private const string Catalan = "catalanaaaaaaaaa";

    private static readonly KillNotice Legal = new() { Kind = KillKind.Legal, Note = "Removed by court order." };

    private readonly ReleaseSite site = new();

    public void Dispose() => site.Dispose();

    [Fact]
    public async Task A_kill_reaches_translations_of_translations_with_its_notice_and_a_revival_undoes_it()
    {
        await PublishAllAsync();

        await site.DeliverAsync(Kill(Story));
        Assert.Empty(await ListPublicAsync());
        Assert.Equal(Legal, (await site.FindAsync(Catalan))!.Article.Kill);

        await site.DeliverAsync(Revive(Story));
        Assert.Equal([Story, Spanish, Catalan], await ListPublicAsync());
    }

    [Theory]
    [InlineData(Story, Spanish)]
    [InlineData(Spanish, Story)]
    public async Task A_revival_leaves_a_translation_that_was_killed_by_itself_and_its_translations(
        string first,
        string second
    )
    {
        await PublishAllAsync();
        await site.DeliverAsync(Kill(first));
        await site.DeliverAsync(Kill(second));

        await site.DeliverAsync(Revive(Story));

        Assert.Equal([Story], await ListPublicAsync());
    }

    [Fact]
    public async Task A_repeated_kill_leaves_a_translation_that_was_revived_since_and_a_new_kill_does_not()
    {
        await PublishAllAsync();
        var kill = Kill(Story);
        await site.DeliverAsync(kill, losesReceipt: true);
        await site.DeliverAsync(Revive(Catalan));

        await site.DeliverAsync(kill);
        Assert.Equal([Catalan], await ListPublicAsync());

        await site.DeliverAsync(Kill(Story));
        Assert.Empty(await ListPublicAsync());
    }

    [Fact]
    public async Task A_kill_ends_although_two_articles_name_each_other_as_their_originals()
    {
        await PublishAllAsync();
        await PublishAsync(Story, Catalan);

        await site.DeliverAsync(Kill(Spanish));
        Assert.Empty(await ListPublicAsync());

        await site.DeliverAsync(Revive(Spanish));
        Assert.Equal([Story, Spanish, Catalan], await ListPublicAsync());
    }

    [Theory]
    [InlineData(false, new[] { Story })]
    [InlineData(true, new[] { Story, Spanish, Catalan })]
    public async Task A_source_s_withdrawal_unpublishes_translations_for_good_and_the_desk_s_does_not(
        bool isDesk,
        string[] inTheEnd
    )
    {
        await site.DeliverAsync(site.Accept(Story, article => article, isDesk));
        await PublishAsync(Spanish, Story);
        await PublishAsync(Catalan, Spanish);

        await site.DeliverAsync(site.Accept(Story, one => one with { Status = ArticleStatus.Withdrawn }, isDesk));
        Assert.Equal(inTheEnd.Except([Story]), await ListPublicAsync());

        await site.DeliverAsync(site.Accept(Story, article => article, isDesk));
        Assert.Equal(inTheEnd, await ListPublicAsync());
    }

    private ArticleOrdered Kill(string id) => site.Order(id, order => order with { Kill = Legal });

    private ArticleOrdered Revive(string id) => site.Order(id, order => order with { Revive = true });

    private async Task PublishAllAsync()
    {
        await PublishAsync(Story, null);
        await PublishAsync(Spanish, Story);
        await PublishAsync(Catalan, Spanish);
    }

    private Task PublishAsync(string id, string? originalId)
    {
        var link = originalId is null ? null : new OriginalLink { Id = originalId, Version = 1 };
        return site.DeliverAsync(site.Accept(id, article => article with { TranslationOf = link }));
    }

    private async Task<List<string>> ListPublicAsync()
    {
        var all = await Task.WhenAll(new[] { Story, Spanish, Catalan }.Select(site.FindAsync));
        return [.. all.Where(stored => stored!.IsPublic).Select(stored => stored!.Id)];
    }
}
