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

    /// <summary>An imported list of subscribers or members had the choice.</summary>
    Import,

    /// <summary>The address was suppressed, or its suppression was lifted.</summary>
    Suppression,

    /// <summary>The reader has used the account page.</summary>
    Account,

    /// <summary>Another system has reported the choice through the API.</summary>
    Api,

    /// <summary>The reader has complained, or has used the mail provider's own link.</summary>
    Provider,
}
