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
            : Render(front, block, key ?? "");
    }

    public async Task<IResult> SubmitAsync(string id, IFormCollection fields)
    {
        if (Read(fields) is not { } block)
            return PageResults.Error(new(text["error.notFound"]));
        var key = fields.GetText("key");
        var words = fields.GetText("q");
        var found = await overviews.FindAsync(id);
        if (found.Value is not { } front)
            return PageResults.Error(found.Problem!);
        if (!fields.ContainsKey("save"))
            return Render(front, block, key, words);

        var blocks = front.Blocks.ToList();
        var index = FindIndex(front, key);
        if (index >= 0)
            blocks[index] = block;
        else if (key == "")
            blocks.Add(block);
        else
            return Render(front, block, "", words, new(text["blocks.conflict"], StatusCodes.Status409Conflict));

        if (block.ArticleIds.Count > FrontBlock.MaxCount)
            return Render(front, block, key, words, new(text["blocks.tooMany", FrontBlock.MaxCount]));
        var saved = await api.Fronts.SetDraftAsync(id, front.Draft, blocks, front.Version);
        if (!saved.Ok)
            return Render(front, block, key, words, saved.Problem);
        await audit.RecordAsync(actor, "front.changed", "/" + FrontId.GetAddress(id), FrontLinks.GetUrl(id));
        return Results.Redirect(FrontLinks.GetUrl(id) + "?done=blockSaved#front-blocks");
    }

    private static int FindIndex(FrontReport front, string key) =>
        Enumerable.Range(0, front.Blocks.Count).FirstOrDefault(index => GetKey(front.Blocks, index) == key, -1);

    private static FrontBlock? Create(string? source) =>
        Enum.TryParse<BlockSource>(source, out var known) && known is >= BlockSource.Section and <= BlockSource.Sponsor
            ? new() { Source = known }
            : null;

    private static FrontBlock? Read(IFormCollection fields)
    {
        if (Create(fields.GetText("source")) is not { } block)
            return null;
        var ids = fields["article"].OfType<string>().Distinct().ToList();
        var raised = ids.IndexOf(fields.GetText("up"));
        if (raised > 0)
            ids.Reverse(raised - 1, 2);
        var hasCount = int.TryParse(fields.GetText("count"), CultureInfo.InvariantCulture, out var count);
        return block with
        {
            Name = fields.GetText("name"),
            Title = fields.GetText("title"),
            Layout = fields.GetText("layout"),
            Count = hasCount ? count : FrontBlock.MaxCount,
            ArticleIds = ids,
        };
    }

    private static IResult Render(
        FrontReport front,
        FrontBlock block,
        string key,
        string words = "",
        Problem? problem = null
    ) =>
        PageResults.RenderForm<BlockPage>(
            new
            {
                Front = front,
                Block = block,
                Key = key,
                Words = words,
            },
            problem
        );
}
