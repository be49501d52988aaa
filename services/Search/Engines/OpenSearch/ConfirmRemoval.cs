using Broadsheet.Hosting.Followers;
using Broadsheet.Search.Indexing;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Handles each withdrawal in every process, beside the shared queue. A kill report expects a receipt from each. And a
/// kill then neither waits behind an import, nor depends on the one process that took it from the queue.
/// </summary>
internal sealed class ConfirmRemoval(IndexExportSync follower) : WithdrawalConsumer(follower);
