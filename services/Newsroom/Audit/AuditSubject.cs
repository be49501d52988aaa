using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Audit;

/// <summary>Translates the codes in the subject of an audit entry. The log and its API keep the codes.</summary>
internal static class AuditSubject
{
    public static string? Describe(AuditEntry entry, UiText text)
    {
        if (entry.Subject is not { } subject)
            return null;
        return entry.Action switch
        {
            "settings.changed" or "settings.restored" => Translate(", ", "settings.field."),
            "comment.reject" => Translate(" ", "comments.reason."),
            "comment.threadChanged" => Translate(" ", "comments.mode."),
            _ => subject,
        };

        string Translate(string separator, string keyPrefix) =>
            string.Join(separator, subject.Split(separator).Select(code => text.Find(keyPrefix + code) ?? code));
    }
}
