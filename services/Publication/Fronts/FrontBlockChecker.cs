using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Fronts;

/// <summary>
/// Checks the blocks of a request. Articles, channels and layouts that the front has already are not looked up again,
/// so that a draft can be rearranged after one of them is gone.
/// </summary>
internal sealed class FrontBlockChecker(FrontSlotChecker slots, FrontReporter reporter, IOptions<SiteOptions> site)
{
    public async Task<Result<List<FrontBlock>>> CheckAsync(
        FrontDraftRequest request,
        FrontDocument front,
        string? sections,
        CancellationToken cancellation
    )
    {
        if (request.Blocks is null)
            return front.Blocks.ToList();
        if (request.Blocks.Count > Front.MaxBlocks)
            return new Problem($"blocks: give at most {Front.MaxBlocks} blocks.")
                .WithCode("tooMany", ("count", Front.MaxBlocks))
                .At("blocks");

        var known = front.ListBlocks().ToList();
        var blocks = new List<FrontBlock>();
        foreach (var (index, sent) in request.Blocks.Index())
        {
            var block = Read(sent ?? new(), blocks, known);
            if (block.Ok)
                block = await FindArticlesAsync(block.Value, known, sections, cancellation);
            if (block is { Ok: true, Value.Table: not null })
                block = await FindTableAsync(block.Value, known, sections, cancellation);
            if (!block.Ok)
                return block.Problem.Prefix($"blocks[{index}].").At($"blocks[{index}]");
            blocks.Add(block.Value);
        }
        return await CheckLayoutsAsync(blocks, front, cancellation);
    }

    private Result<FrontBlock> Read(FrontBlockRequest sent, List<FrontBlock> above, List<FrontBlock> known)
    {
        if (sent.Source is not (>= BlockSource.Section and <= BlockSource.Sponsor and var source))
            return new Problem(
                "source: give section, topic, author, kind, latest, mostRead, chosen, signup, channel or sponsor."
            );
        var block = new FrontBlock
        {
            Source = source,
            Name = PlainText.ToLine(sent.Name),
            Title = PlainText.ToLine(sent.Title),
            Count = sent.Count ?? (source == BlockSource.Chosen ? FrontBlock.MaxCount : FrontBlock.DefaultCount),
            Layout = PlainText.ToLine(sent.Layout),
            Table = sent.Table,
            TableId = sent.Table is null ? null : sent.TableId,
            ArticleIds = [.. (sent.ArticleIds ?? []).Select(id => id ?? "")],
        };
        if (source is BlockSource.Signup or BlockSource.Sponsor && above.Exists(other => other.Source == source))
            return new Problem("source: a page can have only one such block.").WithCode("front.oneBlock");
        if (block.Title?.Length > FrontBlock.MaxLength)
            return new Problem($"title: give at most {FrontBlock.MaxLength} characters.")
                .WithCode("tooLong", ("count", FrontBlock.MaxLength))
                .At("title");
        if (block.Count is < 1 or > FrontBlock.MaxCount)
            return new Problem($"count: give a number from 1 to {FrontBlock.MaxCount}.")
                .WithCode("range", ("minimum", 1), ("maximum", FrontBlock.MaxCount))
                .At("count");
        if (block.ArticleIds.Count > (source == BlockSource.Chosen ? FrontBlock.MaxCount : 0))
            return new Problem($"articleIds: give at most {FrontBlock.MaxCount}, and only with the source chosen.")
                .WithCode("tooMany", ("count", FrontBlock.MaxCount))
                .At("articleIds");
        if (block.Table is not null && block is not { Table: > 0, ArticleIds.Count: 1 })
            return new Problem(
                "table: give a number from 1, with the source chosen and one story in articleIds."
            ).WithCode("front.table");
        var isKnown = known.Exists(other => other.Source == source && other.Name == block.Name);
        if (!isKnown && FindNameProblem(block) is { } problem)
            return problem.Prefix("name: ").At("name");
        return block.FollowMoves(site.Value.GetTaxonomy());
    }

    // A section or topic need not exist yet: its block appears with its first story.
    private Problem? FindNameProblem(FrontBlock block)
    {
        if (!block.NeedsName())
            return block.Name is null ? null : new Problem("this source takes none.");
        var name = block.Name ?? "";
        return block.Source switch
        {
            _ when name.Length > FrontBlock.MaxLength => new Problem(
                $"give at most {FrontBlock.MaxLength} characters."
            ).WithCode("tooLong", ("count", FrontBlock.MaxLength)),
            BlockSource.Kind when !StoryKinds.All.Contains(name) => new Problem(
                $"give one of {string.Join(", ", StoryKinds.All)}."
            ).WithCode("unknownChoice"),
            BlockSource.Channel when !site.Value.Channels.Exists(one => one.Id == name) => new Problem(
                "give a live channel's id."
            ).WithCode("unknownChoice"),
            BlockSource.Section when name.Split('/').Any(part => Slug.Create(part) == "") => new Problem(
                "give the section's path, such as news/local."
            ).WithCode("required"),
            BlockSource.Topic or BlockSource.Author when NameKey.Create(name) == "" => new Problem(
                "give the topic or the author."
            ).WithCode("required"),
            _ => null,
        };
    }

    private async Task<Result<FrontBlock>> FindArticlesAsync(
        FrontBlock block,
        List<FrontBlock> known,
        string? sections,
        CancellationToken cancellation
    )
    {
        var ids = block.ArticleIds.ToArray();
        foreach (var (index, id) in block.ArticleIds.Index())
        {
            if (known.Exists(other => other.ArticleIds.Contains(id)))
                continue;
            var article = await slots.FindArticleAsync(id, sections, cancellation);
            if (!article.Ok)
                return article.Problem with { Detail = $"articleIds[{index}]: {article.Problem.Detail}" };
            ids[index] = article.Value.Id;
        }
        return block with { ArticleIds = [.. ids.Distinct()] };
    }

    private async Task<Result<FrontBlock>> FindTableAsync(
        FrontBlock block,
        List<FrontBlock> known,
        string? sections,
        CancellationToken cancellation
    )
    {
        var same = known.Find(other =>
            other.Table == block.Table
            && other.ArticleIds.SequenceEqual(block.ArticleIds)
            && (block.TableId is null || block.TableId == (other.TableId ?? other.Table))
        );
        if (same is not null)
            return block with { TableId = same.TableId };
        var article = await slots.FindArticleAsync(block.ArticleIds[0], sections, cancellation);
        return article.Then<FrontBlock>(found =>
        {
            var tables = ArticleTable.List(found.Body, found.TableIds);
            // A number beyond the last table names one that is yet to come.
            var id = tables.ElementAtOrDefault(block.Table!.Value - 1)?.Id;
            return block with { TableId = id == block.Table ? null : id };
        });
    }

    private async Task<Result<List<FrontBlock>>> CheckLayoutsAsync(
        List<FrontBlock> blocks,
        FrontDocument front,
        CancellationToken cancellation
    )
    {
        var known = front.ListBlocks().Select(block => block.Layout).Append(null).ToHashSet();
        if (blocks.TrueForAll(block => known.Contains(block.Layout)))
            return blocks;
        var preview = await reporter.PreviewAsync(new(front.Id, [], default, NeedsPage: false), cancellation);
        if (!preview.Ok)
            return preview.Problem;
        var offered = preview.Value.Layouts?.Keys.ToList() ?? [];
        known.UnionWith(offered);
        var index = blocks.FindIndex(block => !known.Contains(block.Layout));
        if (index < 0)
            return blocks;
        var choices = string.Join(", ", offered.DefaultIfEmpty("none"));
        return new Problem($"blocks[{index}].layout: the theme offers {choices}.").WithCode("unknownChoice");
    }
}
