using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.Stores.Documents;

/// <summary>Requirements on every document collection.</summary>
public abstract class DocumentCollectionTests
{
    protected const string Service = "test";

    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, 125, TimeSpan.Zero);
    private static readonly DocumentSchema<Note> Schema = new(
        "notes",
        [Note.ByOwnerId, Note.ByDue],
        [Note.ByDue],
        [Note.ByOwnerId, Note.ByOrder]
    );
    private readonly CancellationToken none = CancellationToken.None;

    private sealed record Note(string Id) : IDocument
    {
        public static readonly DocumentField<Note, string?> ByOwnerId = new(note => note.OwnerId);
        public static readonly DocumentField<Note, DateTimeOffset?> ByDue = new(note => note.Due);
        public static readonly DocumentField<Note, double> ByOrder = new(note => note.Order);
        public static readonly DocumentField<Note, string?> ByText = new(note => note.Text);
        public static readonly DocumentField<Note, int> ByCount = new(note => note.Count);
        public static readonly DocumentField<Note, bool?> ByIsDone = new(note => note.IsDone);

        public string? OwnerId { get; init; }
        public DateTimeOffset? Due { get; init; }
        public double Order { get; init; } = 0.5;
        public string? Text { get; init; }
        public int Count { get; init; }
        public bool? IsDone { get; init; }
    }

    /// <summary>Registers the database under the key <see cref="Service"/>.</summary>
    protected abstract void AddDatabase(IServiceCollection services);

    [Fact]
    public async Task Records_are_found_by_several_ids_or_by_literal_prefixes()
    {
        var (notes, _) = Open(Schema);
        foreach (var id in "a a.1 ab b c.+ c.+1 cc1 d%_ dxy".Split())
            await notes.SetAsync(new(id), none);

        Assert.Equal(["a", "b"], (await notes.FindAllAsync(["b", "a", "b", "z"], none)).Keys.Order());
        var found = await notes.ListByPrefixAsync(["d%", "c.+", "a", "a."], none);
        Assert.Equal("a a.1 ab c.+ c.+1 d%_".Split(), found.Select(note => note.Id));
        Assert.Empty(await notes.ListByPrefixAsync([], none));
    }

    [Fact]
    public async Task Only_one_of_many_adds_a_record()
    {
        var (notes, _) = Open(Schema);

        var added = await Task.WhenAll(
            Enumerable.Range(0, 10).Select(count => notes.TryAddAsync(new("a") { Count = count }, none))
        );

        Assert.Single(added, isAdded => isAdded);
        Assert.Equal(Array.IndexOf(added, true), (await notes.FindAsync("a", none))!.Count);
    }

    [Fact]
    public async Task A_change_does_not_undo_a_record_that_was_set_meanwhile()
    {
        var (notes, _) = Open(Schema);
        for (var round = 0; round < 30; round++)
        {
            await notes.SetAsync(new("a") { Text = "old" }, none);
            await Task.WhenAll(
                notes.ChangeAsync("a", known => known with { Count = 1 }, none),
                notes.SetAsync(new("a") { Text = "new" }, none)
            );
            Assert.Equal("new", (await notes.FindAsync("a", none))!.Text);
        }
    }

    [Fact]
    public async Task Records_are_counted_for_each_wanted_value()
    {
        var (notes, _) = Open(Schema);
        foreach (var (index, owner) in "ada ada ada bo cy dee".Split().Index())
            await notes.SetAsync(new($"{index}") { OwnerId = owner, IsDone = index is not (0 or 4) }, none);

        var counts = await notes.CountByAsync(Note.ByOwnerId, ["ada", "bo", "cy"], Note.ByIsDone.Is(true));

        Assert.Equal(new() { ["ada"] = 2, ["bo"] = 1 }, counts);
    }

    [Fact]
    public async Task A_record_is_set_found_replaced_and_removed()
    {
        var (notes, _) = Open(Schema);
        var note = new Note("a'\"$b") { Due = Noon, Text = "خبر ✓ '; --" };
        await notes.SetAsync(note, none);
        await notes.SetAsync(new("other"), none);
        Assert.Equal(note, await notes.FindAsync(note.Id, none));
        await notes.SetAsync(note with { Due = null }, none);
        Assert.Equal(note with { Due = null }, await notes.FindAsync(note.Id, none));
        Assert.Equal(2, await notes.CountAsync(new() { IsScan = true }, none));
        Assert.Equal(1, await notes.CountAsync(new(Note.ByText.Is(null)) { IsScan = true }, none));
        await notes.RemoveAsync(note.Id, none);
        Assert.Equal([new("other")], await notes.ScanAsync(none));
        Assert.Null(await notes.ChangeAsync(note.Id, known => known with { Count = 1 }, none));
        Assert.Null(await notes.FindAsync(note.Id, none));
    }

    [Fact]
    public async Task Concurrent_changes_are_all_saved_and_only_one_creates_the_record()
    {
        var (notes, _) = Open(Schema);
        Note Count(Note? known) => new("a") { Count = (known?.Count ?? 0) + 1 };
        var states = await Task.WhenAll(
            Enumerable.Range(0, 30).Select(_ => Task.Run(() => notes.UpsertAsync("a", Count, none)))
        );
        Assert.Equal(Enumerable.Range(1, 30), states.Select(state => state!.Count).Order());
    }

    [Fact]
    public async Task Queries_compare_indexed_and_other_properties_alike()
    {
        var (notes, _) = Open(Schema);
        await notes.SetAsync(
            new("a")
            {
                OwnerId = "x",
                Due = Noon.AddMilliseconds(1),
                IsDone = true,
            },
            none
        );
        await notes.SetAsync(
            new("b")
            {
                OwnerId = "x",
                Due = Noon,
                Text = "tea",
                Count = 2,
                IsDone = false,
            },
            none
        );
        await notes.SetAsync(
            new("c")
            {
                OwnerId = "y",
                Due = Noon,
                Count = 10,
            },
            none
        );
        await notes.SetAsync(new("d"), none);
        string[] owners = ["y", "z"];

        Assert.Equal("bc", await ListAsync(new(Note.ByDue.AtMost(Noon))));
        Assert.Equal("", await ListAsync(new(Note.ByDue.LessThan(Noon))));
        Assert.Equal("a", await ListAsync(new(Note.ByDue.GreaterThan(Noon))));
        Assert.Equal("d", await ListAsync(new(Note.ByDue.Is(null))));
        Assert.Equal("b", await ListAsync(new(Note.ByText.IsNot(null))));
        Assert.Equal("bcd", await ListAsync(new(Note.ByIsDone.IsNot(true))));
        Assert.Equal("c", await ListAsync(new(Note.ByCount.AtLeast(3))));
        Assert.Equal("c", await ListAsync(new(Note.ByOwnerId.In(owners))));
        Assert.Equal("c", await ListAsync(new(Note.ByOwnerId.Contains("y"))));
        foreach (var notPattern in new[] { ".", "%", "Y", "(", "y*" })
            Assert.Equal("", await ListAsync(new(Note.ByOwnerId.Contains(notPattern))));
        Assert.Equal("bc", await ListAsync(new(Note.ById.GreaterThan("a"), Note.ById.LessThan("d"))));
        Assert.Equal(
            "ab",
            await ListAsync(
                new()
                {
                    OrderBy = Note.ByDue,
                    IsDescending = true,
                    Limit = 2,
                }
            )
        );
        await notes.RemoveAsync(new DocumentQuery<Note>(Note.ByOwnerId.Is("x")), none);
        Assert.Equal("cd", await ListAsync(new()));

        async Task<string> ListAsync(DocumentQuery<Note> query) =>
            string.Concat((await notes.ListAsync(query with { IsScan = true }, none)).Select(note => note.Id));
    }

    [Fact]
    public async Task A_collection_is_a_backup_part_that_brings_all_records_back()
    {
        var (notes, part) = Open(Schema);
        var all = Enumerable.Range(1000, 520).Select(number => new Note($"{number}") { Due = Noon }).ToList();
        await Parallel.ForEachAsync(all, new ParallelOptions { MaxDegreeOfParallelism = 32 }, async (note, _) =>
            await notes.SetAsync(note, none)
        );
        using var lines = new MemoryStream();
        await part!.WriteLinesAsync(lines, none);
        await notes.RemoveAsync(new DocumentQuery<Note>(Note.ById.GreaterThan("1000")), none);
        await notes.SetAsync(new("1000") { Text = "changed" }, none);

        Assert.Equal(520, await part.RestoreLinesAsync(new MemoryStream(lines.ToArray()), none));
        Assert.Equal(all, await notes.ScanAsync(none));
        Assert.Equal((Service, "notes"), (part.Service, part.Name));
        await part.Remove!("1001", none);
        Assert.Null(await notes.FindAsync("1001", none));
    }

    [Fact]
    public async Task A_restore_merges_records_if_the_schema_says_how()
    {
        var (notes, part) = Open(Schema with { Merge = (known, restored) => known.Count > 0 ? known : restored });
        await notes.SetAsync(new("a") { Count = 1 }, none);
        await notes.SetAsync(new("b"), none);
        var lines = string.Concat("abc".Select(id => $$"""{"id":"{{id}}","count":5}""" + "\n"));
        await part!.RestoreLinesAsync(new MemoryStream(Encoding.UTF8.GetBytes(lines)), none);
        Assert.Equal([1, 5, 5], (await notes.ScanAsync(none)).Select(note => note.Count));
        Assert.Null(part.Remove);
        Assert.Null(Open(Schema with { IsBackedUp = false }).Part);
    }

    [Fact]
    public async Task A_journaled_part_sends_what_was_written_after_its_mark_until_a_record_is_removed()
    {
        var (notes, part) = Open(Schema with { IsJournaled = true });
        await notes.SetAsync(new("changed"), none);
        await notes.SetAsync(new("unchanged"), none);
        var (first, all) = await ReadAsync("");
        Assert.Equal((false, "changed unchanged"), (first.IsPartial, string.Join(' ', all)));
        Assert.False((await ReadAsync("of another site")).Header.IsPartial);
        await AgeWritesAsync();

        // More than a page, and one write without any new time in the record.
        string[] added = [.. Enumerable.Range(100, 600).Select(number => $"new{number}")];
        foreach (var some in added.Chunk(50))
            await Task.WhenAll(some.Select(id => notes.SetAsync(new(id), none)));
        await notes.ChangeAsync("changed", note => note with { Count = 1 }, none);
        // A mark serves again after an interrupted run.
        for (var run = 0; run < 2; run++)
        {
            var (header, ids) = await ReadAsync(first.BackupMark);
            Assert.True(header.IsPartial);
            Assert.Equal(["changed", .. added], ids);
        }

        await notes.RemoveAsync("changed", none);
        var (afterRemoval, rest) = await ReadAsync(first.BackupMark);
        Assert.False(afterRemoval.IsPartial);
        Assert.Equal([.. added, "unchanged"], rest);

        async Task<(BackupPartHeader Header, List<string> Ids)> ReadAsync(string since)
        {
            using var output = new MemoryStream();
            await part!.WriteLinesAsync(output, none, since);
            var lines = Encoding.UTF8.GetString(output.ToArray()).TrimEnd().Split('\n');
            return (
                JsonSerializer.Deserialize<BackupPartHeader>(lines[0], JsonDefaults.Options)!,
                [.. lines.Skip(1).Select(line => (string)JsonNode.Parse(line)!["id"]!).Order(StringComparer.Ordinal)]
            );
        }
    }

    /// <summary>
    /// Moves all writes so far out of the time that a backup reads twice, if the store has such a time.
    /// </summary>
    protected virtual Task AgeWritesAsync() => Task.CompletedTask;

    private (DocumentCollection<Note> Notes, BackupPart? Part) Open(DocumentSchema<Note> schema)
    {
        var services = new ServiceCollection();
        AddDatabase(services);
        services.AddDocuments(Service, schema);
        using var provider = services.BuildServiceProvider();
        return (provider.GetRequiredService<DocumentCollection<Note>>(), provider.GetService<BackupPart>());
    }
}
