using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;
using Xunit;

namespace Broadsheet.Tests.Stores.Documents;

/// <summary>Two releases share a collection: the newer one has more fields and more indexes.</summary>
public abstract class DocumentUpgradeTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly DocumentField<NewNote, DateTimeOffset?> ByDue = new(note => note.Due);
    private static readonly DocumentField<NewNote, DayOfWeek> ByDay = new(note => note.Day);
    private static readonly DocumentField<NewNote, string> ByText = new(note => note.Text);
    private static readonly ListIndex<NewNote> ByTag = new("tag", note => note.Text.Split(' '));
    private static readonly SubstringIndex<NewNote> ByWord = new("word", note => note.Text);

    private readonly CancellationToken none = CancellationToken.None;

    private protected abstract DocumentCollection<T> Open<T>(DocumentSchema<T> schema)
        where T : class, IDocument;

    /// <summary>Counts the database's work on the collection "notes", once it has its indexes.</summary>
    private protected abstract Task<int> CountWorkAsync(Func<Task> action);

    [Fact]
    public async Task An_older_release_keeps_unknown_fields_at_any_depth_until_it_erases()
    {
        var older = OpenOlder();
        var newer = OpenNewer();
        var extra = new Extra(Guid.NewGuid(), long.MaxValue, 0.25, DateTimeOffset.MinValue, [1, 2], ["خبر", null]);
        var note = new NewNote("a", "first") { Extra = extra, Parts = [new("one", null), new("two", extra)] };
        await newer.SetAsync(note, none);

        await older.ChangeAsync(
            "a",
            known => known with { Text = "second", Parts = [known.Parts[1] with { Name = "2" }, new("3")] },
            none
        );

        Assert.Equal(
            ToJson(note with { Text = "second", Parts = [new("2", extra), new("3", null)] }),
            ToJson(await newer.FindAsync("a", none))
        );
        var read = await older.FindAsync("a", none);
        Assert.Equal(new("2"), read!.Parts[0]);
        Assert.DoesNotContain("extra", ToJson(read));

        await older.RedactAsync("a", known => known with { Text = "" }, none);

        Assert.Equal(
            ToJson(new NewNote("a", "") { Parts = [new("2", null), new("3", null)] }),
            ToJson(await newer.FindAsync("a", none))
        );
    }

    [Fact]
    public async Task A_list_index_fills_itself_and_follows_the_writes_of_an_older_release()
    {
        var older = OpenOlder();
        await older.SetAsync(new("a", "red green"), none);
        await older.SetAsync(new("b", "redder"), none);
        await older.SetAsync(new("empty", ""), none);
        var newer = OpenNewer();
        await newer.SetAsync(new("c", "red red"), none);
        Assert.Equal("a c", await ListAsync(newer, new(ByTag.Has("red"))));

        await older.ChangeAsync("a", known => known with { Text = "green" }, none);
        await older.ChangeAsync("b", known => known with { Text = "red" }, none);
        await older.RemoveAsync("c", none);

        Assert.Equal(1, await newer.CountAsync(new(ByTag.Has("red")), none));
        await newer.RemoveAsync(ByTag.Has("red"), none);
        Assert.Equal("a empty", await ListAsync(newer, new() { IsScan = true }));
    }

    [Fact]
    public async Task Times_and_enums_compare_by_value_in_an_index_that_was_added_later()
    {
        var older = OpenOlder();
        await older.SetAsync(new("a", "") { Due = Noon.AddTicks(19_999), Day = DayOfWeek.Friday }, none);
        await older.SetAsync(new("b", "") { Due = Noon.ToOffset(TimeSpan.FromHours(3.5)) }, none);
        var newer = OpenNewer();
        await older.SetAsync(new("c", "") { Due = Noon.AddMilliseconds(100) }, none);
        await newer.SetAsync(new("d", ""), none);

        Assert.Equal("b a c", await ListAsync(newer, new(ByDue.AtLeast(Noon)) { OrderBy = ByDue }));
        Assert.Equal("a", await ListAsync(newer, new(ByDue.Is(Noon.AddMilliseconds(1)))));
        Assert.Equal("d", await ListAsync(newer, new(ByDue.Is(null))));
        Assert.Equal("a", await ListAsync(newer, new(ByDay.Is(DayOfWeek.Friday))));
        Assert.Equal("a", await ListAsync(newer, new(ByDay.In([DayOfWeek.Friday, DayOfWeek.Monday]))));
    }

    [Fact]
    public async Task A_query_that_no_index_serves_must_say_that_it_is_a_scan()
    {
        var notes = OpenNewer();
        await notes.SetAsync(new("a", "red") { Due = Noon }, none);

        foreach (var query in new DocumentQuery<NewNote>[] { new(), new(ByText.Is("red")), new(ByDue.IsNot(null)) })
        {
            await Assert.ThrowsAsync<ArgumentException>(() => notes.ListAsync(query, none));
            await Assert.ThrowsAsync<ArgumentException>(() => notes.CountAsync(query, none));
            await Assert.ThrowsAsync<ArgumentException>(() => notes.RemoveAsync(query, none));
            Assert.Equal("a", await ListAsync(notes, query with { IsScan = true }));
        }
    }

    [Fact]
    public async Task A_search_finds_every_part_of_a_word()
    {
        var notes = OpenNewer();
        string[] words = ["hafenmeisterei@x.de", "کتابخانه", "𠮷野家𠮷"];
        await notes.SetAsync(new("a", string.Join(' ', words)), none);

        foreach (var letters in words.Select(word => word.EnumerateRunes().ToArray()))
            for (var start = 0; start < letters.Length; start++)
            for (var end = start + 1; end <= letters.Length; end++)
                Assert.Equal("a", await SearchAsync(notes, string.Concat(letters[start..end])));
        Assert.Equal("", await SearchAsync(notes, "hafenmeisterin"));
    }

    [Fact]
    public async Task Indexed_queries_do_no_more_work_among_ten_times_the_records()
    {
        var older = OpenOlder();
        await older.SetAsync(new("rare", "lighthouse") { Due = Noon }, none);
        var newer = OpenNewer();
        Func<Task<string>>[] queries =
        [
            () => SearchAsync(newer, "ghthou"),
            () => ListAsync(newer, new(ByTag.Has("lighthouse"))),
            () => ListAsync(newer, new(ByDue.AtMost(Noon)) { OrderBy = ByDue, Limit = 5 }),
        ];

        var few = await MeasureAsync(120);
        var many = await MeasureAsync(1_200);

        Assert.All(many.Zip(few), work => Assert.InRange(work.First, 1, 2 * work.Second));

        async Task<List<int>> MeasureAsync(int size)
        {
            foreach (var numbers in Enumerable.Range(1, size).Chunk(60))
                await Task.WhenAll(
                    numbers.Select(number =>
                        older.SetAsync(new($"{number}", "harbour") { Due = Noon.AddDays(number) }, none)
                    )
                );
            // The first search does not wait for the index.
            Assert.Equal("rare", await queries[0]());
            await newer.FillAsync(ByWord, none);
            Assert.Equal($"{size} {size - 1}", await SearchAsync(newer, "arbou"));

            var work = new List<int> { await CountWorkAsync(() => SearchAsync(newer, "")) };
            foreach (var query in queries)
            {
                Assert.Equal("rare", await query());
                work.Add(await CountWorkAsync(query));
            }
            return work;
        }
    }

    private static string ToJson(object? record) => JsonSerializer.Serialize(record, JsonDefaults.Options);

    private DocumentCollection<OldNote> OpenOlder() => Open(new DocumentSchema<OldNote>("notes"));

    private DocumentCollection<NewNote> OpenNewer() =>
        Open(
            new DocumentSchema<NewNote>("notes")
            {
                AddedIndexes =
                [
                    [ByDue, NewNote.ById],
                    [ByDay],
                ],
                Lists = [ByTag, ByWord],
            }
        );

    private async Task<string> ListAsync(DocumentCollection<NewNote> notes, DocumentQuery<NewNote> query) =>
        string.Join(' ', (await notes.ListAsync(query, none)).Select(note => note.Id));

    private async Task<string> SearchAsync(DocumentCollection<NewNote> notes, string part)
    {
        var newest = new DocumentQuery<NewNote>(ByText.Contains(part))
        {
            OrderBy = ByDue,
            IsDescending = true,
            Limit = 2,
        };
        return await ListAsync(notes, await notes.NarrowAsync(newest, ByWord, [part], none));
    }

    private sealed record OldPart(string Name) : ExtensibleRecord;

    private sealed record NewPart(string Name, Extra? Extra) : ExtensibleRecord;

    private sealed record Extra(Guid Key, long Count, double Share, DateTimeOffset Time, byte[] Bytes, string?[] Words);

    private sealed record OldNote(string Id, string Text) : ExtensibleRecord, IDocument
    {
        public DateTimeOffset? Due { get; init; }
        public DayOfWeek Day { get; init; }
        public IReadOnlyList<OldPart> Parts { get; init; } = [];
    }

    private sealed record NewNote(string Id, string Text) : ExtensibleRecord, IDocument
    {
        public DateTimeOffset? Due { get; init; }
        public DayOfWeek Day { get; init; }
        public IReadOnlyList<NewPart> Parts { get; init; } = [];
        public Extra? Extra { get; init; }
    }
}
