// From a row of the delivery ledger to the job that its sender gets, and back.
#pragma once

#include <optional>

#include "messages/types/node/applied.hpp"
#include "messages/types/node/ledger_rows.hpp"

namespace vigie::delivery {

/// The job's record has the identity that the row goes under. The caller adds what depends on the
/// room. Nothing if the directory no longer has the hospital or the feed.
std::optional<DeliveryJob> job_for(const Exam& exam, const Delivery& row,
                                   const Directory& directory);

/// For the feeds in trial, whose room has no ledger. Only this node's memory holds the job.
std::optional<DeliveryJob> unrecorded_job(Exam exam, ReportVersion version, const std::string& feed,
                                          const Directory& directory);

/// Blank if the job has no row.
Delivery row_of(const DeliveryJob& job);

/// The exam, as it is now, still wants this centre to send the job.
bool is_current(const DeliveryJob& job, const Exam& exam);

}  // namespace vigie::delivery
