using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Followers;

/// <summary>The state of an unfinished read of the whole export, from which a later attempt goes on.</summary>
/// <param name="Request">The operator's request; null for the first read of a service without data.</param>
/// <param name="AsOf">Storage's time when the first attempt began; null if Storage has not answered yet.</param>
/// <param name="Cursor">Storage's mark before which everything is stored; null at the beginning.</param>
/// <param name="Articles">Number of lines before the mark.</param>
internal sealed record ExportProgress(
    RebuildRequested? Request,
    DateTimeOffset? AsOf = null,
    string? Cursor = null,
    int Articles = 0
);
