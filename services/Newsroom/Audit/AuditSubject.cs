using Broadsheet.Clients.Ingestion;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Audit;

/// <summary>Puts the subject of an audit entry into words. The log and its API keep the codes and ids.</summary>
internal static class AuditSubject
{
    /// <summary>The headlines of the articles that entries name only by id. The log must work without them.</summary>
    public static async Task<Dictionary<string, string>> FindHeadlinesAsync(
        IEnumerable<AuditEntry> entries,
        IngestionClient api
    )
    {
        var ids = entries
            .Where(entry => entry.Url == "/newsroom/articles/" + entry.Subject)
            .Select(entry => entry.Subject!)
            .Distinct()
            .ToList();
        if (ids is [])
            return [];
        var found = await api.Articles.ListAsync(new(ids.Count) { Ids = string.Join(',', ids) }).CatchOutageAsync();
        return (found.Value?.Articles ?? [])
            .Where(article => !string.IsNullOrEmpty(article.Headline))
            .ToDictionary(article => article.Id, article => article.Headline);
    }

    public static string? Describe(AuditEntry entry, Dictionary<string, string> headlines, UiText text)
    {
        if (entry.Subject is not { } subject)
            return null;
        return entry.Action switch
        {
            "settings.changed" or "settings.restored" => Translate(", ", "settings.field."),
            _ when subject is "" && entry.Url is not null => text["draft.untitled"],
            "comment.reject" => Translate(" ", "comments.reason."),
            "comment.threadChanged" => Translate(" ", "comments.mode."),
            _ => headlines.GetValueOrDefault(subject, subject),
        };

        string Translate(string separator, string keyPrefix) =>
            string.Join(separator, subject.Split(separator).Select(code => text.Find(keyPrefix + code) ?? code));
    }
}
