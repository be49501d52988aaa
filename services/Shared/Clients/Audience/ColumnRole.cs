using System.Text.Json.Serialization;

namespace Broadsheet.Clients.Audience;

/// <summary>The ways in which a column of a list is read.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ColumnRole>))]
public enum ColumnRole
{
    Ignored,
    Address,

    /// <summary>Each of its values has a <see cref="RowStatus"/>.</summary>
    Status,
    OptInTime,

    /// <summary>A time of consent without which the reader has not confirmed.</summary>
    ConfirmationTime,
    OptOutTime,
    BounceTime,
}
