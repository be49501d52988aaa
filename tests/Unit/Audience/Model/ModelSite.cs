using System.Text;
using Broadsheet.Audience;
using Broadsheet.Audience.Account;
using Broadsheet.Audience.Desk;
using Broadsheet.Audience.Feedback;
using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Push;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Mail;
using Broadsheet.Newsroom.Members;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.People;
using Broadsheet.Tests.EndToEnd.Mail;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience.Model;

/// <summary>Audience below HTTP: its own classes on SQLite and SMTP, with a clock that the test moves.</summary>
internal sealed class ModelSite : IAsyncDisposable
{
    public static readonly string[] Newsletters = ["morning", "weekly"];

    private static readonly Type[] Parts =
    [
        typeof(Mailer),
        typeof(MailFolder),
        typeof(MailChannel),
        typeof(MailAllowance),
        typeof(PushChannel),
        typeof(VapidKeys),
        typeof(MailDispatcher),
        typeof(PushDispatcher),
        typeof(ScheduleFollower),
        typeof(BounceRecorder),
        typeof(ReportRecorder),
        typeof(SendingStore),
        typeof(SendingDesk),
        typeof(CorrectionDesk),
        typeof(FailureDesk),
        typeof(BounceDesk),
        typeof(ReaderStore),
        typeof(ReaderImporter),
        typeof(RestoreHold),
        typeof(SignUp),
        typeof(SignUpLimits),
        typeof(ConfirmationMailer),
        typeof(AccountPages),
        typeof(SiteRecords),
        typeof(RenderingServiceClient),
        typeof(TimelineClient),
        typeof(PersonalData),
    ];

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory();
    private ServiceProvider services;

    public ModelSite()
    {
        Articles = new(folder.FullName, Settings, Time);
        services = Start();
    }

    public FakeTimeProvider Time { get; } =
        new(new(2026, 5, 4, 8, 0, 0, TimeSpan.Zero)) { AutoAdvanceAmount = TimeSpan.FromMilliseconds(1) };

    public SiteOptions Settings { get; } =
        new() { Newsletters = [.. Newsletters.Select(id => new NewsletterOptions { Id = id, Name = id })] };

    /// <summary>With one connection, a seed repeats the order of the mails too.</summary>
    public AudienceOptions Limits { get; } = new() { Connections = 1 };

    public StripeOptions StripeSettings { get; } = new();

    public ScriptedRelay Relay { get; } = new();

    public ModelArticles Articles { get; }

    public static string GetAddress(int number) => $"reader{number}@example.org";

    public T Get<T>()
        where T : notnull => services.GetRequiredService<T>();

    public async Task RestartAsync()
    {
        await services.DisposeAsync();
        services = Start();
    }

    /// <summary>Lets some time pass, and then does all work that is due.</summary>
    public async Task RunAsync(double minutes = 0)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        Time.Advance(TimeSpan.FromMinutes(minutes));
        await Articles.EndEmbargoesAsync();
        await Get<MailDispatcher>().RunAsync(limit.Token);
    }

    public async Task<ReaderImportReport> ImportAsync(
        string list,
        string newsletter = "morning",
        ListMapping? mapping = null
    )
    {
        var stated = (mapping ?? new()) with { FileStatus = RowStatus.Subscribed };
        var order = new ReaderImportOrder(Encoding.UTF8.GetBytes(list), newsletter, false, stated);
        var report = (await Get<ReaderImporter>().ImportAsync(order, default)).Value!;
        return report.HasQuestions() ? throw new ArgumentException("A column needs a role.", nameof(list)) : report;
    }

    public Task AddReadersAsync(int count, string newsletter = "morning") =>
        ImportAsync(string.Join('\n', Enumerable.Range(0, count).Select(GetAddress)), newsletter);

    public Task<Reader?> FindReaderAsync(string email) =>
        Get<DocumentCollection<Reader>>().FindAsync(Reader.DeriveId(email), default);

    public async Task<int> CountSuppressedAsync() =>
        (await Get<DocumentCollection<Reader>>().ScanAsync(default)).Count(reader => reader.Suppression is not null);

    public async Task ConfirmAsync(string email, string newsletter)
    {
        var waiting = new Confirmation(
            Reader.DeriveId(email),
            email,
            "en",
            [newsletter],
            Secrets.CreateToken(),
            Time.Now(),
            Time.Now().AddDays(1)
        );
        await Get<DocumentCollection<Confirmation>>().SetAsync(waiting, default);
        await Get<SignUp>().ConfirmAsync(waiting.Token);
    }

    public Task UnsubscribeAsync(string token, string? newsletter) =>
        ActivatorUtilities.CreateInstance<Preferences>(services).UnsubscribeAsync(token, newsletter);

    public async Task MoveAsync(string from, string to)
    {
        var member = await Get<MemberStore>().EnsureAsync(from, "en");
        Assert.True(await Get<MemberStore>().MoveAsync(member, (await FindReaderAsync(from))!, to));
    }

    /// <summary>Orders the mail of an article, by default of a new one, and returns the sending's id.</summary>
    public async Task<string> SendAsync(string? articleId = null, string newsletter = "morning")
    {
        articleId ??= await Articles.AddAsync();
        var ordered = await Get<SendingDesk>()
            .SendAsync(new(newsletter, articleId) { Embargo = Articles.Stored[articleId].Article.Embargo });
        await RunAsync();
        return ordered.Value!.Id;
    }

    /// <summary>Orders a note, or a withdrawal. Returns the sending's id, or null if it is rejected.</summary>
    public async Task<string?> CorrectAsync(string articleId, ArticleNote? note)
    {
        var key = note is null ? CorrectionKey.Withdrawn : CorrectionKey.ForNote(note);
        var ordered = await Get<CorrectionDesk>().CorrectAsync(new(articleId, "en", key) { NoteTime = note?.Time });
        await RunAsync();
        return ordered.Value?.Single().Id;
    }

    public async Task ActAsync(string id, SendingAction action)
    {
        Assert.Null((await Get<SendingDesk>().ActAsync(id, action)).Problem);
        await RunAsync();
    }

    public async Task<SendingResults> ReadAsync(string id) => (await Get<FailureDesk>().ReadAsync(id, null)).Value!;

    /// <summary>Has the relay take some more mails, and then give a reply to everybody.</summary>
    public void FailAfter(int mails, string reply = "550 5.4.5 Daily sending quota exceeded", string step = "RCPT")
    {
        Relay.Reply = (at, _) => Task.FromResult(at == step && Interlocked.Decrement(ref mails) < 0 ? reply : null);
    }

    public void FixRelay() => Relay.Answer("", null);

    public async ValueTask DisposeAsync()
    {
        await services.DisposeAsync();
        Articles.Dispose();
        Relay.Dispose();
        folder.Delete(recursive: true);
    }

    private ServiceProvider Start()
    {
        var all = new ServiceCollection().AddLogging();
        all.AddSingleton<IConfiguration>(
            new ConfigurationBuilder().AddInMemoryCollection([new("ConnectionStrings:Smtp", Relay.Connection)]).Build()
        );
        all.AddSingleton<TimeProvider>(Time)
            .AddSingleton<IHttpClientFactory>(Articles)
            .AddSingleton(new DataFolder(folder.FullName));
        all.AddSingleton(Options.Create(Settings)).AddSingleton(Options.Create(Limits));
        all.AddKeyedSingleton(AudienceService.Name, (_, _) =>
            new SqliteDatabase(Path.Combine(folder.FullName, "audience.db"), "")
        );
        all.AddSingleton<SiteModule, AudienceService>().AddSingleton<ModuleCatalog>();
        AudienceService.AddCollections(all);
        AudienceService.AddMembers(all);
        AudienceService.AddPayments(all);
        all.AddSingleton(Options.Create(StripeSettings));
        all.AddKeyedSingleton(AudienceService.Name, (provider, _) =>
            new PersonEraser(AudienceService.Name, provider, Time)
        );
        foreach (var part in Parts)
            all.AddSingleton(part);
        return all.BuildServiceProvider();
    }
}
