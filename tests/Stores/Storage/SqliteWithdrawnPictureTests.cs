using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Media;
using Broadsheet.Stores;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
public sealed class SqliteWithdrawnPictureTests : WithdrawnPictureTests
{
    private readonly SqliteArticleStore store;

    public SqliteWithdrawnPictureTests() => store = new SqliteArticleStore(Folder.GetFilePath("storage.db"));

    internal override IArticleStore Store => store;

    internal override ILivePostStore Posts => store.Posts;

    [Fact]
    public async Task A_file_of_an_earlier_release_is_indexed_when_it_is_opened()
    {
        await SaveAsync('a', "1");
        await AddPostAsync('a', '4');
        await SaveAsync('a', "25", ArticleStatus.Withdrawn, stills: "3");
        await SaveAsync('b', "15");
        await SaveAsync('b', "5");
        var path = Folder.GetFilePath("storage.db");
        new SqliteDatabase(path, "DROP TABLE IF EXISTS medium_uses", [SqliteArticleSchema.NumberMigration]).Dispose();
        new SqliteArticleStore(path).Dispose();
        Assert.Equal("1234", await ListGoneAsync());
    }

    [Fact]
    public async Task The_triggers_of_an_earlier_release_are_replaced()
    {
        await store.Database.WriteAsync(file =>
            file.Execute(
                """
                DROP TRIGGER post_added;
                DROP TRIGGER post_changed;
                CREATE TRIGGER post_added AFTER INSERT ON live_posts BEGIN SELECT 1; END;
                CREATE TRIGGER post_changed AFTER UPDATE OF json ON live_posts BEGIN SELECT 1; END;
                """
            )
        );

        new SqliteArticleStore(Folder.GetFilePath("storage.db")).Dispose();

        await A_file_that_a_post_links_to_goes_with_the_article();
    }

    [Fact]
    public async Task A_kill_finds_every_use_of_a_picture_by_index_also_in_a_file_of_an_earlier_release()
    {
        await SaveUsesAsync();
        await AssertKillFindsUsesAsync();
        await store.Database.WriteAsync(file => file.Execute("DROP TABLE pending_medium_uses"));
        new SqliteArticleStore(Folder.GetFilePath("storage.db")).Dispose();
        await AssertKillFindsUsesAsync();
        foreach (
            var query in new[]
            {
                "articles WHERE " + SqliteMediumUses.ArticleHasMedium,
                "live_posts WHERE " + SqliteMediumUses.PostHasMedium,
            }
        )
        {
            var plan = store.Database.Read(file =>
                file.Query(row => row.GetString(3), "EXPLAIN QUERY PLAN SELECT json FROM " + query, ("$id", "1"))
            );
            Assert.Contains(plan, step => step.Contains("(medium=?", StringComparison.Ordinal));
            Assert.DoesNotContain(plan, step => step.StartsWith("SCAN", StringComparison.Ordinal));
        }
    }

    public override async ValueTask DisposeAsync()
    {
        store.Dispose();
        await base.DisposeAsync();
    }
}
