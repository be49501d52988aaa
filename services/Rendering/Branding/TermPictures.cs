using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Rendering.Branding;

/// <summary>The pictures of sections and topics as files of the site.</summary>
internal static class TermPictures
{
    public const string Route = "/assets/lists/{name}";

    private static readonly ConditionalWeakTable<byte[], Asset> Files = [];

    public static Asset? Find(Term? term) =>
        term is { Photo: { Length: > 0 } photo, MovedTo: null }
            ? Files.GetValue(photo, content => Asset.Create("lists/picture.webp", "image/webp", content))
            : null;

    public static Asset? FindByPath(Taxonomy taxonomy, string? path) =>
        taxonomy
            .GetRecords(TermKind.Section)
            .Values.Concat(taxonomy.GetRecords(TermKind.Topic).Values.Where(topic => !topic.IsHidden))
            .Select(Find)
            .FirstOrDefault(file => file is not null && file.Path == path);
}
