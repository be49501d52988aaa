using System.Text.Json.Serialization;

namespace Broadsheet.Audience.Readers;

/// <summary>The ways in which a reader's newsletters change.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ConsentOrigin>))]
internal enum ConsentOrigin
{
    /// <summary>The reader has confirmed a sign-up.</summary>
    Confirmation,

    /// <summary>The reader has used a link in a mail.</summary>
    Link,
    Import,
    Suppression,

    /// <summary>The reader has used the account page.</summary>
    Account,

    Api,

    /// <summary>The reader has complained, or has used the mail provider's own link.</summary>
    Provider,
}
