using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>The fields that publishing sends: the draft's edits, and the choices of the dialog.</summary>
/// <param name="Edits">The edits as a merge patch.</param>
internal sealed record ArticleChange(JsonObject Edits)
{
    /// <summary>All notes of the article; null if they stay.</summary>
    public IReadOnlyList<NoteRequest>? Notes { get; init; }

    public ArticleAlert? Alert { get; init; }

    public DateTimeOffset? FirstPublished { get; init; }

    /// <summary>Whether it puts an unpublished article back on the site.</summary>
    public bool Republishes { get; init; }

    /// <summary>Whether it sends <see cref="Embargo"/>. Null then lifts a running one.</summary>
    public bool SetsEmbargo { get; init; }

    public DateTimeOffset? Embargo { get; init; }

    [JsonIgnore]
    public bool IsEmpty => ToPatch().Count == 0;

    public ArticleChange SetEmbargo(DateTimeOffset? end) => this with { SetsEmbargo = true, Embargo = end };

    /// <summary>The body of a request.</summary>
    /// <param name="extras">An object with the fields that are about the request, and not about the article.</param>
    public JsonObject ToPatch(object? extras = null)
    {
        var patch = Edits.DeepClone().AsObject();
        Add(
            new
            {
                Notes,
                FirstPublished,
                Status = Republishes ? (ArticleStatus?)ArticleStatus.Published : null,
            }
        );
        Add(new { Alert = Alert is null ? null : ArticlesClient.ToPatch(Alert) });
        Add(extras);
        // The serialiser would leave a null out.
        if (SetsEmbargo)
            patch["embargo"] = Embargo;
        return patch;

        void Add(object? fields)
        {
            foreach (
                var (name, value) in JsonSerializer.SerializeToNode(fields, JsonDefaults.Options)?.AsObject() ?? []
            )
                patch[name] = value?.DeepClone();
        }
    }
}
