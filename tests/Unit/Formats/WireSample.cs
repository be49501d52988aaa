using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Ingestion.Policy;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Reads samples of agencies' documents in tests, and applies the policy as the product does.</summary>
internal static class WireSample
{
    public static readonly DateTimeOffset Now = new(2026, 5, 3, 15, 0, 0, TimeSpan.Zero);

    /// <summary>The only article of a document, which raises no doubt.</summary>
    public static ArticleDraft ReadSingle(string text, string? type = null, string? profile = null)
    {
        var draft = Assert.Single(ReadAll(text, type, profile).Items);
        Assert.Empty(draft.Doubts);
        return draft;
    }

    /// <summary>Our reading of the only article's notice, which is not exact and so schedules nothing.</summary>
    public static DateTimeOffset? ReadSuggestedTime(string text)
    {
        var draft = Assert.Single(ReadAll(text).Items);
        Assert.Null(draft.Embargo);
        Assert.Contains(draft.Doubts, doubt => doubt.Contains("does not state date, time and zone"));
        return draft.SuggestedTime;
    }

    public static AgencyDocument ReadAll(string text, string? type = null, string? profile = null)
    {
        var result = DocumentReader.Read(Encoding.UTF8.GetBytes(text), type).Decide(profile);
        Assert.True(result.Ok, result.Problem?.Detail);
        return result.Value;
    }

    /// <summary>The reasons for which the only article of a document goes to review.</summary>
    public static string ReadDoubts(string text, string? type = null, string? profile = null)
    {
        var draft = Assert.Single(ReadAll(text, type, profile).Items);
        Assert.NotEmpty(draft.Doubts);
        return string.Join(' ', draft.Doubts);
    }

    /// <summary>The sentence with which a document is rejected.</summary>
    public static string ReadProblem(string text, string? type = null)
    {
        var result = DocumentReader.Read(Encoding.UTF8.GetBytes(text), type);
        Assert.False(result.Ok, $"taken as “{result.Value?.Items[0].Headline}”");
        return result.Problem!.Detail;
    }

    public static Result<AgencyDocument> Decide(this Result<AgencyDocument> read, string? profile = null) =>
        read.Then<AgencyDocument>(document =>
            document with
            {
                Items = [.. document.Items.Select(draft => draft.Decide(profile))],
            }
        );

    public static ArticleDraft Decide(
        this ArticleDraft draft,
        string? profile = null,
        string? policy = SourcePolicy.ReviewDoubtful
    ) => PublicationPolicy.Decide(draft, new(policy, profile), PublicationZone.Current?.Id, Now).Draft;
}
