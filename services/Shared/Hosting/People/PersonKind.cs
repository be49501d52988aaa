using System.Text.Json.Serialization;

namespace Broadsheet.Hosting.People;

/// <summary>The kinds of people whose data a site can export and erase.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<PersonKind>))]
public enum PersonKind
{
    Reader,
    Staff,
}
