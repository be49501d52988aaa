using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Modules;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Tests.EndToEnd.Modules;

/// <summary>Notes on articles: a module of the tests, with one collection, job and endpoint.</summary>
/// <param name="service">The service that hosts it: its own, or Ingestion.</param>
internal sealed class NotesModule(string service)
    : SiteModule(new("notes") { Service = service, PublicPaths = ["/api/notes/{id}"] })
{
    public override void Add(WebApplicationBuilder builder)
    {
        if (Manifest.Service == Manifest.Name)
            builder.AddDatabase(Manifest.Service);
        builder.Services.AddDocuments(Manifest.Service, new DocumentSchema<Note>("notes"));
        builder.Services.AddJob(services =>
            (new("note-expiry", TimeSpan.FromHours(1)), stopping =>
                services.GetRequiredService<DocumentCollection<Note>>().RemoveAsync("draft", stopping)
            )
        );
    }

    public override void Map(IEndpointRouteBuilder routes) =>
        routes
            .Map("/api/notes/{id}", async (string id, string? text, DocumentCollection<Note> notes) =>
                (
                    await notes.UpsertAsync(id, known => text is null ? known : new(id, text), CancellationToken.None)
                )?.Text
                ?? "none"
            )
            .ExcludeFromDescription();

    public override ModuleEraser CreateEraser(IServiceProvider services) =>
        new NoteEraser(services.GetRequiredService<DocumentCollection<Note>>());

    internal sealed record Note(string Id, string Text) : ExtensibleRecord, IDocument;

    private sealed class NoteEraser(DocumentCollection<Note> notes) : ModuleEraser
    {
        public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
        {
            await notes.RemoveAsync(Note.ById.In(erasure.ArticleIds), cancellation);
            return [];
        }
    }
}
