using Broadsheet.Contracts;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Tests.Unit.Storage;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

public sealed class PendingOriginalsTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("broadsheet-originals-");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task A_translation_hides_what_its_waiting_original_hides_unless_it_is_sent_as_free()
    {
        using var file = new IngestionDatabase(Path.Combine(folder.FullName, "ingestion.db"));
        var store = new SqliteAcceptanceStore(file.Sqlite);
        var original = new RestrictedStory()[0];
        await store.AddAsync([Accept(original)], default);
        var translation = original with
        {
            Id = "0000000000000001",
            RestrictedTo = null,
            Pictures = RestrictedStory.Photos[1..],
            TranslationOf = new() { Id = original.Id, Version = 1 },
        };
        var free = Accept(translation with { Id = "0000000000000002", RestrictedTo = [] });

        var second = translation with
        {
            Id = "0000000000000003",
            TranslationOf = new() { Id = translation.Id, Version = 1 },
        };

        var accepted = await PendingOriginals.RestrictTranslationsAsync(
            [Accept(second), free, Accept(translation)],
            store,
            default
        );

        Assert.All([accepted[0].Article!, accepted[2].Article!], article =>
        {
            Assert.Equal(["paid"], article.RestrictedTo);
            Assert.Equal("open", Assert.Single(Paywall.Split(article).Pictures).Caption);
        });
        Assert.Same(free, accepted[1]);
    }

    private static Acceptance Accept(Article article) =>
        new()
        {
            Id = Guid.CreateVersion7(),
            ReceivedAt = article.Updated,
            Article = article,
        };
}
