using System.ComponentModel.DataAnnotations;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Hosting;

/// <summary>URLs of the services and their common token, configured under <c>Services</c>.</summary>
public sealed class ServiceOptions
{
    /// <summary>The name of the service whose program also hosts Publication, Webhooks and Admin.</summary>
    public const string IngestionName = "ingestion";

    /// <summary>The name of Newsroom, which a site may lack.</summary>
    public const string NewsroomName = "newsroom";

    /// <summary>The name of Audience, which a site may lack.</summary>
    public const string AudienceName = "audience";

    /// <summary>The name of the Transcoder, which a site may lack.</summary>
    public const string TranscoderName = "transcoder";

    /// <summary>The names of all services. The URL of each is the setting <c>Services:NAME</c>.</summary>
    public static readonly IReadOnlyList<string> Names =
    [
        .. ModuleManifest.BuiltIn.Select(module => module.Service).Distinct(),
    ];

    /// <summary>Minimum length of a token, in characters.</summary>
    public const int ShortestToken = 24;

    /// <summary>
    /// Secret by which the services recognise each other's requests, the same in every process. One process creates its
    /// own at each start.
    /// </summary>
    [MinLength(
        ShortestToken,
        ErrorMessage = "it must have at least 24 characters, the same in every process; "
            + "for example: openssl rand -hex 32"
    )]
    public string? Token
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>URL of Ingestion; by default <c>http://ingestion:8080</c>.</summary>
    [Url]
    public string? Ingestion
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>URL of Storage; by default <c>http://storage:8080</c>.</summary>
    [Url]
    public string? Storage
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>URL of Search; by default <c>http://search:8080</c>.</summary>
    [Url]
    public string? Search
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>URL of Newsroom. Without it a distributed site has no newsroom.</summary>
    [Url]
    public string? Newsroom
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>URL of Audience. Without it a distributed site has no newsletters and no notifications.</summary>
    [Url]
    public string? Audience
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>URL of the Transcoder. Without it a distributed site publishes recordings as they are.</summary>
    [Url]
    public string? Transcoder
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>URL of Rendering; by default <c>http://rendering:8080</c>.</summary>
    [Url]
    public string? Rendering
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }
}
