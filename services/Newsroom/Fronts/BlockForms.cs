using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>
/// The form that adds or changes a block. It names the block by its content, so it still finds it after a colleague
/// has changed another part of the draft.
/// </summary>
internal sealed class BlockForms(
    IngestionClient api,
    FrontOverviews overviews,
    AuditLog audit,
    Actor actor,
    UiText text
)
{
    /// <summary>The name under which the newsroom offers a chosen story's table, as if it were a source.</summary>
    public const string Table = "Table";

    public static string GetKind(FrontBlock block) => block.Table is null ? block.Source.ToString() : Table;

    /// <summary>Identifies a block in a draft. Equal blocks are numbered.</summary>
    public static string GetKey(IReadOnlyList<FrontBlock> blocks, int index)
    {
        var hash = SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(blocks[index], JsonDefaults.Options));
        return Convert.ToHexStringLower(hash, 0, 6) + blocks.Take(index).Count(blocks[index].Equals);
    }

    public async Task<IResult> ShowAsync(string id, string? source, string? key)
    {
        var found = await overviews.FindAsync(id);
        if (found.Value is not { } front)
            return PageResults.Error(found.Problem!);
        var block = key is null ? Create(source) : front.Blocks.ElementAtOrDefault(FindIndex(front, key));
        return block is null
            ? PageResults.Error(new(text["blocks.gone"], StatusCodes.Status404NotFound))
            : Render(front, block, new(key ?? "", ListKeys(front)));
    }

    public async Task<IResult> SubmitAsync(string id, IFormCollection fields)
    {
        if (Read(fields) is not { } block)
            return PageResults.Error(new(text["error.notFound"]));
        var key = fields.GetText("key");
        var state = new BlockFormState(key, fields.GetText("seen").Split(' ')) { Words = fields.GetText("q") };
        var found = await overviews.FindAsync(id);
        if (found.Value is not { } front)
            return PageResults.Error(found.Problem!);
        if (await BlockTables.FindAsync(block, api) is { Tables: var tables })
        {
            // The form offers the tables of the story that was chosen when it was drawn.
            var isPicked = fields.ContainsKey("table") && fields["tablesOf"].All(block.ArticleIds.Contains);
            var number = isPicked ? block.Table!.Value : 1;
            block = block with { Table = number, TableId = tables.ElementAtOrDefault(number - 1)?.Id };
            var isMissing = block.TableId is null;
            if (fields.ContainsKey("save") && (isMissing || (!isPicked && tables.Count > 1)))
                return Render(front, block, state, new(text[tables is [] ? "blocks.noTable" : "blocks.pickTable"]));
        }
        if (!fields.ContainsKey("save"))
            return Render(front, block, state);

        var blocks = front.Blocks.ToList();
        var index = FindIndex(front, key);
        if (index >= 0)
            blocks[index] = block;
        else if (key == "")
            blocks.Add(block);
        else
            return RenderConflict(front, block, state);

        if (block.ArticleIds.Count > FrontBlock.MaxCount)
            return Render(front, block, state, new(text["blocks.tooMany", FrontBlock.MaxCount]));
        var saved = await api.Fronts.SetDraftAsync(id, front.Draft, blocks, front.Version);
        if (!saved.Ok)
            return Render(front, block, state, saved.Problem);
        await audit.RecordAsync(actor, "front.changed", "/" + FrontId.GetAddress(id), FrontLinks.GetUrl(id));
        return Results.Redirect(FrontLinks.GetUrl(id) + "?done=blockSaved#front-blocks");
    }

    private static List<string> ListKeys(FrontReport front) =>
        [.. front.Blocks.Select((_, index) => GetKey(front.Blocks, index))];

    // The colleague's version is the nearest block of the same kind that the form has not seen.
    private IResult RenderConflict(FrontReport front, FrontBlock block, BlockFormState state)
    {
        var keys = ListKeys(front);
        var place = state.Seen.ToList().IndexOf(state.Key);
        var index = Enumerable
            .Range(0, keys.Count)
            .Where(other =>
                place >= 0 && !state.Seen.Contains(keys[other]) && GetKind(front.Blocks[other]) == GetKind(block)
            )
            .OrderBy(other => Math.Abs(other - place))
            .FirstOrDefault(-1);
        var theirs = front.Blocks.ElementAtOrDefault(index);
        var message = theirs is null
            ? text["blocks.conflict"]
            : $"{FrontPage.DescribeConflict(text, front)} {text["blocks.theirs"]}";
        return Render(
            front,
            block,
            state with
            {
                Key = theirs is null ? "" : keys[index],
                Seen = keys,
                Theirs = theirs,
            },
            new(message, StatusCodes.Status409Conflict)
        );
    }

    private static int FindIndex(FrontReport front, string key) =>
        Enumerable.Range(0, front.Blocks.Count).FirstOrDefault(index => GetKey(front.Blocks, index) == key, -1);

    private static FrontBlock? Create(string? source)
    {
        if (source == Table)
            return new() { Source = BlockSource.Chosen, Table = 1 };
        var isKnown = Enum.TryParse<BlockSource>(source, out var known);
        return isKnown && known is >= BlockSource.Section and <= BlockSource.Sponsor ? new() { Source = known } : null;
    }

    private static FrontBlock? Read(IFormCollection fields)
    {
        if (Create(fields.GetText("source")) is not { } block)
            return null;
        var ids = fields["article"].OfType<string>().Distinct().ToList();
        var raised = ids.IndexOf(fields.GetText("up"));
        if (raised > 0)
            ids.Reverse(raised - 1, 2);
        var hasCount = int.TryParse(fields.GetText("count"), CultureInfo.InvariantCulture, out var count);
        if (
            block.Table is not null
            && int.TryParse(fields.GetText("table"), CultureInfo.InvariantCulture, out var table)
        )
            block = block with { Table = table };
        return block with
        {
            Name = fields.GetText("name"),
            Title = fields.GetText("title"),
            Layout = fields.GetText("layout"),
            Count = hasCount ? count : FrontBlock.MaxCount,
            ArticleIds = ids,
        };
    }

    private static IResult Render(FrontReport front, FrontBlock block, BlockFormState state, Problem? problem = null) =>
        PageResults.RenderForm<BlockPage>(
            new
            {
                Front = front,
                Block = block,
                State = state,
            },
            problem
        );
}
