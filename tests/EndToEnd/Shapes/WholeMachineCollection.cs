using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Tests in which no request may fail or wait, and which therefore run beside no other.</summary>
[CollectionDefinition("whole machine", DisableParallelization = true)]
public sealed class WholeMachineCollection;
