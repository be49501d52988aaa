using Broadsheet.Localization;
using Broadsheet.Mail;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.People.Links;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Mail.Sending;

/// <summary>
/// Writes the newsroom's mail as plain text, in the recipient's language or else the site's. It sees no request, so
/// every link begins with the configured URL. It sees no draft, so no mail can have embargoed words.
/// </summary>
internal sealed class StaffMailComposer(IOptions<SiteOptions> site)
{
    public OutgoingMail ComposeTest(Person to) =>
        Compose(to.Email, to.Language, "test", site.Value.NewsroomAddressOf("/newsroom/mail"));

    public OutgoingMail ComposeInvitation(string email, string inviter, IssuedLink link) =>
        Compose(email, null, "invitation", link.Url, inviter);

    public OutgoingMail ComposePasswordReset(Person to, IssuedLink link) =>
        Compose(to.Email, to.Language, "reset", link.Url);

    /// <summary>A review request or a return.</summary>
    /// <param name="to">The recipient.</param>
    /// <param name="kind">The UI text after <c>staffMail.</c>.</param>
    /// <param name="actor">Name of the person or key that acted.</param>
    /// <param name="section">Name of the section; null to leave it out.</param>
    /// <param name="path">Path of the draft's page.</param>
    public OutgoingMail ComposeNotice(
        Person to,
        string kind,
        string actor,
        string? section,
        string path,
        bool isMandatory = false,
        DateTimeOffset? deadline = null
    )
    {
        var mail = Compose(to.Email, to.Language, kind, site.Value.NewsroomAddressOf(path), actor);
        if (isMandatory)
            return mail;
        var where = section is null ? "" : Format(to.Language, "section", section) + "\n\n";
        if (deadline is { } due)
            where += Format(to.Language, "deadline", FormatTime(to.Language, due)) + "\n\n";
        var footer = Format(to.Language, "footer", site.Value.NewsroomAddressOf("/newsroom/account#mail"));
        return mail with { Text = $"{mail.Text}\n{where}{footer}\n" };
    }

    private OutgoingMail Compose(string address, string? language, string kind, string url, string? actor = null)
    {
        return new(address, Fill("subject"), Fill("text") + "\n") { IsForStaff = true };

        string Fill(string part) =>
            Open(language)[$"staffMail.{kind}.{part}", ("site", site.Value.Name), ("who", actor), ("url", url)];
    }

    private string Format(string? language, string key, string value) => Open(language)["staffMail." + key, value];

    private string FormatTime(string? language, DateTimeOffset time)
    {
        var local = TimeZoneInfo.ConvertTime(time, site.Value.FindZone());
        return $"{Open(language).FormatTime(local, "dddd d MMMM yyyy HH:mm")} ({site.Value.TimeZone})";
    }

    private TextCatalog Open(string? language) =>
        site.Value.GetTexts().Open(TextSet.Newsroom, language, site.Value.Language);
}
