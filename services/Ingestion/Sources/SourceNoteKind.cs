using System.Text.Json.Serialization;

namespace Broadsheet.Ingestion.Sources;

/// <summary>Subjects of notes on a source.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SourceNoteKind>))]
internal enum SourceNoteKind
{
    /// <summary>The source claims another source's article.</summary>
    Conflict,

    /// <summary>Pictures of the source are left out.</summary>
    Pictures,

    /// <summary>The source is read from another address.</summary>
    Moved,

    /// <summary>An order of the source took nothing off the site, or an item had expired.</summary>
    Order,

    /// <summary>An item that an agency sends only once could not be taken in.</summary>
    Rejected,
}
