using System.Reflection;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Articles;
using Broadsheet.Tests.Stores.Lives;
using MassTransit;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>An original, its translation and a translation of that, which the original names as its own.</summary>
public sealed class RestrictionCrashTests : IDisposable
{
    private static readonly string[] Ids = ["0000000000000001", "0000000000000002", "0000000000000003"];

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("broadsheet-restriction-");

    public void Dispose() => folder.Delete(recursive: true);

    [Theory]
    [InlineData(null, "paid", 1)]
    [InlineData(null, "paid", 2)]
    [InlineData(null, "paid", 3)]
    [InlineData("paid", "patron", 1)]
    public async Task A_store_failure_leaves_no_translation_more_open_than_its_original(
        string? from,
        string to,
        int writes
    )
    {
        var levels = await RestrictAsync(from, to, writes);
        Assert.Equal([.. Enumerable.Repeat(from, Ids.Length - writes), .. Enumerable.Repeat(to, writes)], levels);
    }

    [Fact]
    public async Task Translations_get_more_readers_only_after_their_original() =>
        Assert.Equal(["members", "paid", "paid"], await RestrictAsync("paid", "members", writes: 1));

    private async Task<List<string?>> RestrictAsync(string? from, string to, int writes)
    {
        using var store = new SqliteArticleStore(Path.Combine(folder.FullName, "articles.db"));
        foreach (var (id, originalId) in Ids.Zip(Ids.Prepend(Ids[^1])))
        {
            var stored = ArticleStoreTests.Article(id, announced: true);
            var article = stored.Article with
            {
                RestrictedTo = from is null ? null : [from],
                TranslationOf = new() { Id = originalId, Version = 1 },
            };
            await store.SaveAsync(stored with { Article = article, FirstPublicVersion = 1 }, null, default);
        }
        var bus = DispatchProxy.Create<IBus, SimulatedSite.RecordingBus>();
        var editor = new ArticleEditor(
            FailingStore.Wrap(store, writes),
            new(store, bus),
            bus,
            Options.Create(new SiteOptions()),
            TimeProvider.System,
            NullLogger<ArticleEditor>.Instance
        );
        var original = (await store.FindAsync(Ids[0], default))!.Article;
        var edit = new ArticleEdit { Version = original.Version, Article = original with { RestrictedTo = [to] } };

        var failure = await Record.ExceptionAsync(() =>
            editor.ExecuteAsync(Ids[0], new ArticleCommand.Edit(edit), default)
        );
        Assert.Equal(writes < Ids.Length, failure is IOException);
        var all = await Task.WhenAll(Ids.Select(id => store.FindAsync(id, default)));
        return [.. all.Select(stored => stored!.Article.RestrictedTo?[0])];
    }

    internal class FailingStore : DispatchProxy
    {
        private IArticleStore inner = null!;
        private int writesLeft;

        public static IArticleStore Wrap(IArticleStore store, int writes)
        {
            var proxy = Create<IArticleStore, FailingStore>();
            var failing = (FailingStore)(object)proxy;
            failing.inner = store;
            failing.writesLeft = writes;
            return proxy;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            if (targetMethod!.Name == nameof(IArticleStore.SaveAsync))
                writesLeft--;
            return writesLeft < 0 ? throw new IOException("The store is down.") : targetMethod.Invoke(inner, args);
        }
    }
}
