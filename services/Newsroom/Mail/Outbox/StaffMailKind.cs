using System.Text.Json.Serialization;

namespace Broadsheet.Newsroom.Mail.Outbox;

/// <summary>The occasion of a <see cref="StaffMail"/>.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<StaffMailKind>))]
public enum StaffMailKind
{
    PasswordReset,
    ReviewRequest,
    Return,
}
