using System.ComponentModel.DataAnnotations;
using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Outside;
using Broadsheet.Hosting.People;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Tests.EndToEnd.Modules;

/// <summary>Notes on articles: a module of the tests, with a collection, a job, an API and settings.</summary>
/// <param name="service">The service that hosts it: its own, or Ingestion.</param>
internal sealed class NotesModule(string service)
    : SiteModule(
        new("notes")
        {
            Service = service,
            ApiPaths = ["/api/notes/{**rest}"],
            People = [PersonKind.Reader],
        }
    )
{
    public static readonly DocumentSchema<Note> Schema = new("notes", [Note.ByMemberId])
    {
        Holds = HeldData.Article | HeldData.Person,
        People =
        [
            new(
                PersonKind.Reader,
                person => new(Note.ByMemberId.Is(person.AccountId)),
                note => note.Time,
                note => note.Text
            ),
        ],
    };

    private static readonly ModuleSettings<NoteSettings> Settings = new("notes");

    public override void Add(WebApplicationBuilder builder)
    {
        if (Manifest.Service == Manifest.Name)
            builder.AddDatabase(Manifest.Service);
        builder.AddApi(Manifest.Service);
        builder.Services.AddDocuments(Manifest.Service, Schema);
        builder.Services.AddJob(services =>
            (new("note-expiry", TimeSpan.FromHours(1)), stopping =>
                services.GetRequiredService<DocumentCollection<Note>>().RemoveAsync("draft", stopping)
            )
        );
        builder.AddOutsideService(
            new(
                "printer",
                services =>
                    Settings.Read(services.GetRequiredService<SiteRecords>()).Paper == 0
                        ? "The printer is empty."
                        : null,
                "Add paper."
            )
        );
    }

    public override void Map(IEndpointRouteBuilder routes)
    {
        routes.MapSettings(Settings);
        var api = routes.GetApi(SectionReach.Site);
        api.MapGet("/notes/{id}", async (string id, DocumentCollection<Note> notes) =>
            (await notes.FindAsync(id, default))?.Text ?? "none"
        );
        api.MapPut("/notes/{id}", WriteAsync).Accepts<NoteText>("application/json").Audit("notes.written");
    }

    public override ModuleEraser CreateEraser(IServiceProvider services) =>
        new NoteEraser(services.GetRequiredService<DocumentCollection<Note>>());

    private static async Task<IResult> WriteAsync(
        string id,
        HttpRequest request,
        DocumentCollection<Note> notes,
        TimeProvider time
    )
    {
        var sent = await RequestBody.ReadJsonAsync<NoteText>(request);
        if (!sent.Ok)
            return sent.Problem.ToHttpResult();
        await notes.SetAsync(new(id, sent.Value.Text, sent.Value.MemberId, time.GetUtcNow()), default);
        return Results.Ok(new { By = RequestActor.GetName(request) });
    }

    internal sealed record NoteText(string Text, string? MemberId);

    internal sealed record Note(string Id, string Text, string? MemberId, DateTimeOffset Time) : IDocument
    {
        public static readonly DocumentField<Note, string?> ByMemberId = new(note => note.MemberId);
    }

    internal sealed class NoteSettings
    {
        [Range(0, 500)]
        public int Paper { get; set; } = 100;

        public string Title { get; set; } = "Notes";
    }

    private sealed class NoteEraser(DocumentCollection<Note> notes) : ModuleEraser
    {
        public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
        {
            await notes.RemoveAsync(Note.ById.In(erasure.ArticleIds), cancellation);
            return [];
        }
    }
}
