using Broadsheet.Tests.EndToEnd.Shapes;
using MimeKit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Gives each test a newsletter of its own, and a relay that takes everything.</summary>
public abstract class MailTestBase(MailSite site) : IAsyncLifetime
{
    protected MailSite Site => site;

    protected TestNewsletter Letter { get; private set; } = null!;

    protected NewsroomClient Visitor { get; } = new(site.Address);

    /// <summary>The mails that the test's readers have got, oldest first.</summary>
    protected List<MimeMessage> Mails =>
        [.. site.Relay.Messages.Where(mail => mail.To.ToString().Contains(Letter.Id, StringComparison.Ordinal))];

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        site.Relay.Answer("", null);
        Letter = await TestNewsletter.CreateAsync(site);
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        Letter.Dispose();
        Visitor.Dispose();
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    protected async Task ReplaceNewsletterAsync(object fields)
    {
        Letter.Dispose();
        Letter = await TestNewsletter.CreateAsync(site, fields);
    }

    protected IReadOnlyList<MimeMessage> ListMails(object name) => site.Relay.ListTo(Letter.GetAddress(name));
}
