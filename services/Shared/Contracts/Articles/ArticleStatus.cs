using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>Whether readers may see an article.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ArticleStatus>))]
public enum ArticleStatus
{
    /// <summary>On the site.</summary>
    Published,

    /// <summary>Withdrawn by its source or killed. Storage keeps it, but no page shows it.</summary>
    Withdrawn,
}
