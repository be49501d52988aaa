using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>The latest postponement or stop of an article.</summary>
/// <param name="From">The earliest embargo that it had before; null if it had none.</param>
/// <param name="At">The time at which Storage applied it.</param>
internal sealed record ArticleHold(DateTimeOffset? From, DateTimeOffset At) : ExtensibleRecord;
