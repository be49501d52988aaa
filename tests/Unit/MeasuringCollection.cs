using Xunit;

namespace Broadsheet.Tests.Unit;

/// <summary>Tests that measure processor time run alone, because the garbage of other tests disturbs them.</summary>
[CollectionDefinition("measuring", DisableParallelization = true)]
public sealed class MeasuringCollection;
