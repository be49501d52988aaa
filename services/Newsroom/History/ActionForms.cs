using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.History;

/// <summary>Reads the forms of an article's pages. Too long a text is rejected, because the API would cut it.</summary>
internal sealed class ActionForms(UiText text, IOptions<SiteOptions> site, TimeProvider time)
{
    /// <summary>The most characters in a reason, and in the note that replaces a killed article.</summary>
    public const int MaxReason = 1_000;

    /// <summary>The most characters in a note for readers.</summary>
    public const int MaxNote = 2_000;

    public Result<ArticleAction> Read(string name, IFormCollection form, Article article) =>
        name switch
        {
            "unpublish" => CheckLength(form, "reason", MaxReason) is { } problem
                ? problem
                : ArticleAction.Unpublish(ReadText(form, "reason")),
            "republish" => ArticleAction.Republish,
            "publish-now" => ArticleAction.PublishNow,
            "unschedule" => ArticleAction.Unschedule,
            "reschedule" => ReadTime(form, ArticleAction.Reschedule),
            // The id goes into a URL, where ".." would name the article itself.
            "move-plan" or "cancel-plan" when !IsPlanId(form["plan"].ToString()) => NotFound,
            "move-plan" => ReadTime(form, moved => ArticleAction.MovePlan(form["plan"].ToString(), moved)),
            "cancel-plan" => ArticleAction.CancelPlan(form["plan"].ToString()),
            "note" => ReadNote(form, (kind, note) =>
                ArticleAction.AddNote(kind, note, form.ContainsKey("showChanges"))
            ),
            "edit-note" or "remove-note" => ReadNoteChange(form, article.Notes, isRemoval: name == "remove-note"),
            "alert" => ReadAlert(form),
            "kill" => ReadKill(form),
            "revive" => ArticleAction.Revive,
            _ => NotFound,
        };

    private Problem NotFound => new(text["error.notFound"], StatusCodes.Status404NotFound);

    private static bool IsPlanId(string id) => id.Any(char.IsAsciiLetterOrDigit);

    private Result<ArticleAction> ReadTime(IFormCollection form, Func<DateTimeOffset, ArticleAction> create) =>
        WallTime.Parse(form["time"].ToString(), site.Value.FindZone()) is { } chosen && chosen > time.GetUtcNow()
            ? create(chosen)
            : new Problem(text["history.needsTime"]).At("time");

    private Result<ArticleAction> ReadNote(IFormCollection form, Func<ArticleNoteKind, string, ArticleAction> create) =>
        ReadKind<ArticleNoteKind>(form) is not { } kind || ReadText(form, "text") is not { } note
            ? new Problem(text["history.needsNote"]).At("text")
        : CheckLength(form, "text", MaxNote) is { } problem ? problem
        : create(kind, note);

    private Result<ArticleAction> ReadNoteChange(IFormCollection form, IReadOnlyList<ArticleNote> notes, bool isRemoval)
    {
        if (
            !int.TryParse(form["index"], CultureInfo.InvariantCulture, out var index)
            || notes.ElementAtOrDefault(index) is not { } old
        )
            return new Problem(text["history.changed"], StatusCodes.Status412PreconditionFailed);
        return isRemoval
            ? ArticleAction.SetNotes("noteRemoved", notes.Where((_, at) => at != index))
            : ReadNote(form, (kind, note) =>
                ArticleAction.SetNotes(
                    "noteEdited",
                    notes.Select((one, at) => at == index ? old with { Kind = kind, Text = note } : one)
                )
            );
    }

    private Result<ArticleAction> ReadAlert(IFormCollection form)
    {
        var problem = CheckLength(form, "alertTitle", ArticleAlert.MaxTitle)
            ?? CheckLength(form, "alertText", ArticleAlert.MaxText);
        if (problem is not null)
            return problem;
        return ArticleAction.SendAlert(
            new()
            {
                Title = ReadText(form, "alertTitle"),
                Text = ReadText(form, "alertText"),
                At = time.Now(),
            }
        );
    }

    private Result<ArticleAction> ReadKill(IFormCollection form) =>
        ReadKind<KillKind>(form) is not { } kind || ReadText(form, "reason") is not { } reason
            ? new Problem(text["kill.needsReason"]).At("reason")
        : (CheckLength(form, "reason", MaxReason) ?? CheckLength(form, "note", MaxReason)) is { } problem ? problem
        : !form.ContainsKey("confirm") ? new Problem(text["kill.needsConfirmation"]).At("confirm")
        : ArticleAction.Kill(kind, reason, ReadText(form, "note"));

    private Problem? CheckLength(IFormCollection form, string field, int limit) =>
        ReadText(form, field)?.Length > limit ? new Problem(text["history.tooLong", limit]).At(field) : null;

    private static string? ReadText(IFormCollection form, string field) =>
        form[field].ToString().ReplaceLineEndings(" ").Trim() is { Length: > 0 } value ? value : null;

    private static T? ReadKind<T>(IFormCollection form)
        where T : struct, Enum => Enum.TryParse<T>(form["kind"], out var kind) && Enum.IsDefined(kind) ? kind : null;
}
