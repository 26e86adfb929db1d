// A moment consists of these modules' types, so nearly every view, action and overlay needs them. A missing import
// gives misleading errors, and that of RaftCore's string functions fails only in the page for browsers.

@_exported import Canvas
@_exported import ClusterControl
@_exported import KeyValue
@_exported import RaftCore
@_exported import RaftEvents
@_exported import Script
