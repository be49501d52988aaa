using Broadsheet.Contracts;
using Markdig;
using Markdig.Extensions.EmphasisExtras;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>Converts Markdown that is pasted into the editor.</summary>
internal static class PastedMarkdown
{
    // Markdig cannot be interrupted, and some input takes it quadratic time.
    private const int MaxLength = 100_000;

    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .UsePipeTables()
        .UseFootnotes()
        .UseAutoLinks()
        .UseEmphasisExtras(EmphasisExtraOptions.Strikethrough)
        .DisableHtml()
        .Build();

    public static Result<string> ToHtml(string markdown)
    {
        if (markdown.Length > MaxLength)
            return new Problem(
                $"markdown: send at most {MaxLength:N0} characters.",
                StatusCodes.Status413PayloadTooLarge
            )
                .WithCode("article.tooLong")
                .At("markdown");
        try
        {
            return Markdown.ToHtml(markdown, Pipeline);
        }
        catch (ArgumentException)
        {
            return new Problem("markdown: it is nested too deeply.");
        }
    }
}
